import { describeDecided } from '../../../test/decided.js'
import { replicationLagSuite } from './suite.js'

describeDecided(replicationLagSuite)
