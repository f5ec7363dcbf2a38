import { describeDecided } from '../../../test/decided.js'
import { walletBalanceSuite } from './suite.js'

describeDecided(walletBalanceSuite)
