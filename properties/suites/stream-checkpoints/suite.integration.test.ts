import { describeSuite } from '../../../test/suites/sampling.js'
import { streamCheckpointsSuite } from './suite.js'

describeSuite(streamCheckpointsSuite, 300)
