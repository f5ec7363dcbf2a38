import { describeSuite } from '../../../test/suites/sampling.js'
import { twoPhaseCommitSuite } from './suite.js'

describeSuite(twoPhaseCommitSuite, 1000)
