import { describeDecided } from '../../../test/suites/decided.js'
import { schedulerLockSuite } from './suite.js'

describeDecided(schedulerLockSuite)
