import { describeDecided } from '../../../test/suites/decided.js'
import { shuffleRecoverySuite } from './suite.js'

describeDecided(shuffleRecoverySuite)
