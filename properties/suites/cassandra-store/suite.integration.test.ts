import { describeSuite } from '../../../test/suites/sampling.js'
import { cassandraStoreSuite } from './suite.js'

describeSuite(cassandraStoreSuite, 500, { bounds: { 'no-tie-break': 9 }, rareBugs: ['failed-write-replayed'] })
