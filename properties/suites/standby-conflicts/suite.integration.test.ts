import { describeDecided } from '../../../test/decided.js'
import { standbyConflictsSuite } from './suite.js'

describeDecided(standbyConflictsSuite)
