/** The suite as Vitest tests, one per property. A failing test shows its counterexample. */
import { testSuite } from 'faultline/vitest'
import { shopSuite } from './shop.check.js'

testSuite(shopSuite)
