import { describeSuite } from '../../../test/suites/sampling.js'
import { dailyRevenueSuite } from './suite.js'

describeSuite(dailyRevenueSuite, 300)
