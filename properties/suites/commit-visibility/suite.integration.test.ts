import { describeSuite } from '../../../test/sampling.js'
import { commitVisibilitySuite } from './suite.js'

describeSuite(commitVisibilitySuite, 600)
