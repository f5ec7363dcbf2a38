/** The shipped contracts read exactly the fields that the manual tells a variant to keep. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { isReachability } from '../../../kernel/base/property-kinds/index.js'
import type { ViewOf } from '../../../kernel/index.js'
import { changeFeed } from '../../../models/change-feed/index.js'
import { CONTRACT_FIELDS, contractFieldsTable, IN_FLIGHT } from '../../../test/suites/contract-fields.js'
import { fieldsReadByContract } from '../../../test/suites/field-reads.js'
import { catalogue } from '../../index.js'
import { always, everyStep, neverDecreases, suite } from '../../kinds/index.js'

test.each(Object.entries(CONTRACT_FIELDS))(
  'the contract of %s reads the listed fields',
  (name, { judged, errors = [] }) => {
    const shipped = catalogue.find(({ protocol }) => protocol.name === name)!
    const reads = fieldsReadByContract(shipped)
    const unlisted = shipped.properties.flatMap((property) => {
      const allowed = isReachability(property) ? [...judged, ...errors] : judged
      const fields = reads.get(property.name)?.filter((field) => !allowed.includes(field)) ?? []
      return fields.map((field) => `'${property.name}' reads ${field}`)
    })
    expect(unlisted, 'make the property a lemma, or list the field in test/suites/contract-fields.ts').toEqual([])
    expect(new Set([...reads.values()].flat())).toEqual(new Set([...judged, ...errors]))
  },
)

test('the manual prints the table', () => {
  const page = readFileSync(new URL('../../../docs/guide/contracts.md', import.meta.url), 'utf8')
  expect(page, 'run npm run docs -- contracts').toContain(`\n${contractFieldsTable()}\n\n`)
})

test('a read is found in a state, in a step, in an observer and in the network, but not in a lemma', () => {
  type View = ViewOf<typeof changeFeed>
  const probes = suite(changeFeed, [
    always<View>('state', ({ nodes }) => nodes.leader[0]!.feed.size >= 0),
    everyStep<View>('step', neverDecreases('leader', 'errors')),
    always<View>('observer', ({ observers }) => observers.updates.size >= 0),
    always<View>('network', ({ inFlight }) => inFlight.length >= 0),
    always<View>('lemma', ({ nodes }) => nodes.leader[0]!.sequence >= 0, { lemma: true }),
  ])
  expect(Object.fromEntries(fieldsReadByContract(probes))).toEqual({
    state: ['leader.feed'],
    step: ['leader.errors'],
    observer: ['leader.rows'],
    network: [IN_FLIGHT],
  })
})
