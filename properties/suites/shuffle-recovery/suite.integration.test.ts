import { describeDecided } from '../../../test/decided.js'
import { shuffleRecoverySuite } from './suite.js'

describeDecided(shuffleRecoverySuite)
