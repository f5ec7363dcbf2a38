/** The fixed saga with three clients. Its runs rarely repeat a history, so most steps execute the program. */
import { suite } from 'faultline'
import { nothingUncaught, type ProgramFile, simulation } from 'faultline/simulation'

const file: ProgramFile<typeof import('./saga.js')> = new URL('saga.ts', import.meta.url)

const busySaga = simulation({
  name: 'busy-saga',
  file,
  config: { fixed: true },
  cluster: { shop: 1, db: 1, bank: 1 },
  services: ['db', 'bank'],
  workload: ['a', 'b', 'c'].map((client) => [1, 2].map((n) => ({ f: 'checkout' as const, value: `${client}${n}` }))),
  faults: { crash: 1, restart: 1, loss: 1 },
  bounds: { timeout: 8 },
})

export const busySuite = suite(busySaga, [nothingUncaught])
