import { describeSuite } from '../../../test/suites/sampling.js'
import { semiSynchronousSuite } from './suite.js'

describeSuite(semiSynchronousSuite, 400)
