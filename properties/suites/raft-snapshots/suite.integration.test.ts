import { describeSuite } from '../../../test/suites/sampling.js'
import { raftSnapshotsSuite } from './suite.js'

describeSuite(raftSnapshotsSuite, 80)
