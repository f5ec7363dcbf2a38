import { describeSuite } from '../../../test/suites/sampling.js'
import { consumerGroupSuite } from './suite.js'

describeSuite(consumerGroupSuite, 400)
