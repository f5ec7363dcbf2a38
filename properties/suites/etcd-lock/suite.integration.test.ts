import { describeDecided } from '../../../test/decided.js'
import { etcdLockSuite } from './suite.js'

describeDecided(etcdLockSuite)
