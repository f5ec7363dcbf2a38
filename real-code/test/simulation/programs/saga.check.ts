/** The suite of the checkout saga. */
import { always, suite, type ViewOf } from 'faultline'
import { nothingUncaught, type ProgramFile, simulation } from 'faultline/simulation'

const file: ProgramFile<typeof import('./saga.js')> = new URL('saga.ts', import.meta.url)
const checkout = { f: 'checkout', value: 'o1' } as const

export const saga = simulation({
  name: 'saga',
  file,
  config: { fixed: false },
  cluster: { shop: 1, db: 1, bank: 1 },
  services: ['db', 'bank'],
  workload: [[checkout, checkout]],
  faults: { crash: 1, restart: 1, loss: 1 },
  bounds: { timeout: 3 },
})

const once = always<ViewOf<typeof saga>>(
  'charged at most once',
  ({ nodes }) => nodes.bank[0]!.disk.count((state) => state === 'charged') <= 1,
)

export const sagaSuite = suite(saga, [once, nothingUncaught])
