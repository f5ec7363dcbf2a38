import { describeSuite } from '../../../test/suites/sampling.js'
import { optimisticCommitSuite } from './suite.js'

describeSuite(optimisticCommitSuite, 500)
