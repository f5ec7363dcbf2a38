import { describeSuite } from '../../../test/sampling.js'
import { orderSagaSuite } from './suite.js'

describeSuite(orderSagaSuite, 1000)
