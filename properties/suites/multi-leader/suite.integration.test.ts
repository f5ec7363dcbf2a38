import { describeSuite } from '../../../test/suites/sampling.js'
import { multiLeaderSuite } from './suite.js'

describeSuite(multiLeaderSuite, 500)
