import { describeSuite } from '../../../test/sampling.js'
import { twoPhaseCommitSuite } from './suite.js'

describeSuite(twoPhaseCommitSuite, 1000)
