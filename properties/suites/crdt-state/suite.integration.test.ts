import { describeSuite } from '../../../test/suites/sampling.js'
import { crdtStateSuite } from './suite.js'

describeSuite(crdtStateSuite, 200)
