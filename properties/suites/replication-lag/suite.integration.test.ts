import { describeDecided } from '../../../test/suites/decided.js'
import { replicationLagSuite } from './suite.js'

describeDecided(replicationLagSuite)
