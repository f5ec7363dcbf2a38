import { describeSuite } from '../../../test/suites/sampling.js'
import { orchestratedSagaSuite } from './suite.js'

describeSuite(orchestratedSagaSuite, 400)
