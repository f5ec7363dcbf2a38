import { describeDecided } from '../../../test/suites/decided.js'
import { raftByzantineSuite } from './suite.js'

describeDecided(raftByzantineSuite, { neverQuiescent: true })
