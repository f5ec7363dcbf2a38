import { describeDecided } from '../../../test/suites/decided.js'
import { etcdSuite } from './suite.js'

describeDecided(etcdSuite, { neverQuiescent: true })
