import { describeSuite } from '../../../test/suites/sampling.js'
import { crdtOperationsSuite } from './suite.js'

describeSuite(crdtOperationsSuite, 200)
