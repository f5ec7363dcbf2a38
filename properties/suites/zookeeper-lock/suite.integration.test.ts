import { describeDecided } from '../../../test/suites/decided.js'
import { zookeeperLockSuite } from './suite.js'

describeDecided(zookeeperLockSuite, { bounds: { 'creates-again': 18 } })
