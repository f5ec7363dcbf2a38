import { describeDecided } from '../../../test/decided.js'
import { microBatchesSuite } from './suite.js'

describeDecided(microBatchesSuite)
