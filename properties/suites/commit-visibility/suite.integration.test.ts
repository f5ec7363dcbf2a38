import { describeSuite } from '../../../test/suites/sampling.js'
import { commitVisibilitySuite } from './suite.js'

describeSuite(commitVisibilitySuite, 600)
