/** The suite as Vitest tests, one per property. A failing test shows its counterexample. */
import { testSuite } from 'faultline/vitest'
import { shopSuite } from './shop.check.js'

testSuite(shopSuite)

// Never called. The suite only names these files, and `vitest run --changed` follows only imports.
void (() => [import('./shop.js'), import('./schema.sql?raw' as string)])
