import { describeSuite } from '../../../test/suites/sampling.js'
import { orderSagaSuite } from './suite.js'

describeSuite(orderSagaSuite, 1000)
