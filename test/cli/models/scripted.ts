/** A simulated client retries a deposit, which a store may apply twice. One script tells that, and one cannot be followed. */
import { always, script, suite, type ViewOf } from 'faultline'
import { keyValueStore, simulation } from 'faultline/simulation'

const deposits = simulation({
  name: 'deposits',
  file: 'scripted-program.ts',
  cluster: { teller: 1 },
  roles: { store: keyValueStore<number>() },
  workload: () => [[{ f: 'deposit' }]],
  faults: { callFailure: 1 },
})

type View = ViewOf<typeof deposits>
const balance = ({ nodes }: View): number => nodes.store[0]!.disk.get('balance') ?? 0
const once = always<View>('deposited at most once', (view) => balance(view) <= 1)
const applied = { until: (view: View): boolean => balance(view) === 1 }

export const lostReply = suite(deposits, [once, script<View>('a reply is lost', [applied, { type: 'callFailure' }])])
export const crash = suite(deposits, [script<View>('the teller crashes', [applied, { type: 'crash', node: 'teller' }])])
