import { describeDecided } from '../../../test/suites/decided.js'
import { standbyConflictsSuite } from './suite.js'

describeDecided(standbyConflictsSuite)
