/** The counter of `roles.check.ts`, as a simulation of `worker.ts`. */
import { finallyHolds, suite } from 'faultline'
import { keyValueStore, type ProgramFile, simulation } from 'faultline/simulation'

const file: ProgramFile<typeof import('./worker.js')> = new URL('worker.ts', import.meta.url)
const counter = simulation({
  name: 'counter',
  file,
  cluster: { worker: 3 },
  roles: { store: keyValueStore<number>() },
  workload: [],
})
export const checks = suite(counter, [
  finallyHolds('all count', ({ nodes }) => nodes.store[0]!.disk.get('count') === 3),
])
