import { describeSuite } from '../../../test/sampling.js'
import { dynamoStoreSuite } from './suite.js'

describeSuite(dynamoStoreSuite, 500, { rareBugs: ['epoch-from-copy'] })
