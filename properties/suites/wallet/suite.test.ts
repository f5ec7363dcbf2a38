import { describeSuite } from '../../../test/suites/sampling.js'
import { walletSuite } from './suite.js'

describeSuite(walletSuite, 500)
