import { describeSuite } from '../../../test/suites/sampling.js'
import { sentinelFailoverSuite } from './suite.js'

// Two leaders in one epoch take ten steps, but in the run found, three sentinels first query each other.
describeSuite(sentinelFailoverSuite, 250, { bounds: { 'votes-for-all': 15 } })
