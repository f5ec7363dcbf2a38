/**
 * The first half of the attack on Zyzzyva as a script. Guided search finds the rest in the published protocol, and nothing in the
 * fixed one. The suites of `zyzzyva.ts` have no script, so that they show what a check finds unaided.
 *
 *     npx faultline check examples/papers/zyzzyva-script.ts/published --quick
 */
import { script, suite, type ViewOf } from 'faultline'
import { latestView, properties, zyzzyva } from './zyzzyva.js'

const replicas = (...numbers: number[]): string[] => numbers.map((number) => `replica${number}`)

const hiddenCertificate = script<ViewOf<typeof zyzzyva>>('a view change hides a certificate', [
  // View 0: one twin orders a and receives its certificate, while the other orders b.
  { among: ['caller1', ...replicas(1, 2, 3)], until: ({ nodes }) => nodes.caller[0]!.certificate.history === 'a' },
  { type: 'timeout', node: 'caller1' },
  { type: 'deliver', to: 'replica1', message: { type: 'commit' } },
  { among: ['caller2', ...replicas(4, 5)], until: ({ nodes }) => nodes.replica[3]!.executed.history === 'b' },
  // View 1 hears from the twin without the certificate, and adopts b.
  { type: 'timeout', node: 'replica2' },
  { type: 'timeout', node: 'replica4' },
  { among: replicas(2, 4, 5), until: ({ nodes }) => nodes.replica[1]!.executed.history === 'b' },
])

export const published = suite(zyzzyva, [...properties, hiddenCertificate])
export const fixed = suite(latestView, [...properties, hiddenCertificate])
