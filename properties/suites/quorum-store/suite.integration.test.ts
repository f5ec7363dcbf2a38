import { describeSuite } from '../../../test/suites/sampling.js'
import { quorumStoreSuite } from './suite.js'

describeSuite(quorumStoreSuite, 800, { bounds: { 'no-write-back': 14 } })
