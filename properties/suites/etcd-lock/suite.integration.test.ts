import { describeDecided } from '../../../test/suites/decided.js'
import { etcdLockSuite } from './suite.js'

describeDecided(etcdLockSuite)
