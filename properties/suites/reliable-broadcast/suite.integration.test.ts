import { describeDecided } from '../../../test/suites/decided.js'
import { reliableBroadcastSuite } from './suite.js'

describeDecided(reliableBroadcastSuite)
