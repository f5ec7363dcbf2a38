import { describeDecided } from '../../../test/suites/decided.js'
import { zookeeperSuite } from './suite.js'

describeDecided(zookeeperSuite, { neverQuiescent: true })
