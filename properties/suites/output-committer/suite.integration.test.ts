import { describeSuite } from '../../../test/suites/sampling.js'
import { outputCommitterSuite } from './suite.js'

describeSuite(outputCommitterSuite, 400)
