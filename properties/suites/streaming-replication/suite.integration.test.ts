import { describeSuite } from '../../../test/suites/sampling.js'
import { standbyReadsSuite } from '../standby-reads/suite.js'
import { streamingReplicationSuite } from './suite.js'

describeSuite(streamingReplicationSuite, 400)
describeSuite(standbyReadsSuite, 300)
