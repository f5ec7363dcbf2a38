import { describeDecided } from '../../../test/decided.js'
import { raftByzantineSuite } from './suite.js'

describeDecided(raftByzantineSuite, { neverQuiescent: true })
