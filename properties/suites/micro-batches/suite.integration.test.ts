import { describeDecided } from '../../../test/suites/decided.js'
import { microBatchesSuite } from './suite.js'

describeDecided(microBatchesSuite)
