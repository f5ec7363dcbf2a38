import { describeSuite } from '../../../test/sampling.js'
import { upsertSinkSuite } from './suite.js'

describeSuite(upsertSinkSuite, 300)
