import { describeDecided } from '../../../test/suites/decided.js'
import { walletBalanceSuite } from './suite.js'

describeDecided(walletBalanceSuite)
