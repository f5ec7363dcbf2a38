import { describeDecided } from '../../../test/suites/decided.js'
import { grayFailureSuite } from './suite.js'

describeDecided(grayFailureSuite)
