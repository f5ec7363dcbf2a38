/** The suite as Vitest tests, one per property. A failing test shows its counterexample. */
import { testSuite } from 'faultline/vitest'
import { bookingSuite } from './booking.check.js'

testSuite(bookingSuite)

// Never called. The suite only names the program, and `vitest run --changed` follows only imports.
void (() => import('./roles.js'))
