import { describeSuite } from '../../../test/suites/sampling.js'
import { crdtDeltaSuite } from './suite.js'

describeSuite(crdtDeltaSuite, 150)
