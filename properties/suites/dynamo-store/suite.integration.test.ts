import { describeSuite } from '../../../test/suites/sampling.js'
import { dynamoStoreSuite } from './suite.js'

describeSuite(dynamoStoreSuite, 500, { rareBugs: ['epoch-from-copy'] })
