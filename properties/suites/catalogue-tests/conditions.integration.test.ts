/** `only` says where a property is true, never where it is affordable: a wider configuration keeps every property that still holds. */
import { describe, expect, test } from 'vitest'
import { Sampler } from '../../../explore/index.js'
import { catchModelError } from '../../../kernel/index.js'
import { buildCluster } from '../../../kernel/system/index.js'
import { catalogue } from '../../index.js'
import { isLiveness, propertiesFor, type Suite } from '../../kinds/index.js'

const FAMILIES =
  /^(raft|raft-combined|multi-paxos|quorum-store|multi-leader|crdt-.*|.*-saga|two-phase-commit|idempotent-sink)$/
const ADDED_FAULTS = [{ crash: 1, restart: 1 }, { loss: 1 }, { duplication: 1 }, { partition: 1 }, { pause: 1 }]
const SIZES = ['servers', 'replicas', 'leaders', 'participants', 'sagas']

type Config = Record<string, unknown> & { faults?: Record<string, number> }

/** The valid configurations with one more kind of fault, or one more node. */
function widerThan({ protocol }: Suite, name: string): Config[] {
  const config = protocol.definition.configs[name] as Config
  const { faults = {} } = config
  const withFaults = ADDED_FAULTS.filter((added) => Object.keys(added).every((kind) => !faults[kind]))
  const all: Config[] = [
    ...withFaults.map((added) => ({ ...config, faults: { ...faults, ...added } })),
    ...SIZES.flatMap((field) => (typeof config[field] === 'number' ? [{ ...config, [field]: config[field] + 1 }] : [])),
  ]
  return all.filter((wider) => !(catchModelError(() => buildCluster(protocol, { config: wider })) instanceof Error))
}

/** A property that combines others is not lost where all of those apply. */
const PARTS: Record<string, readonly string[]> = {
  'a sole server leads, commits and responds': [
    'a cluster without a leader elects one',
    "a stable leader's entries commit and reach every server",
    'every client gets the response that is due',
  ],
}

function lostIn(suite: Suite, name: string, wider: Config) {
  const kept = propertiesFor(suite, wider)
  const hasAllParts = (whole: string) => PARTS[whole]?.every((part) => kept.some((each) => each.name === part))
  return propertiesFor(suite, name).filter(
    (each) => each.kind !== 'sometimes' && !kept.includes(each) && !hasAllParts(each.name),
  )
}

/** Raft's liveness properties that are false under a fault, which finite runs cannot show. */
const NOT_PROMISED: Record<string, readonly string[]> = {
  // Vote requests are sent once, and so are entries and responses without heartbeats or retries.
  loss: [
    'an unopposed candidate is elected',
    "a stable leader's entries commit and reach every server",
    'every client gets the response that is due',
    'a committed command is answered without a retry',
  ],
  // A leader forgets its clients.
  crash: ['a committed command is answered without a retry'],
}

describe.each(
  catalogue
    .filter(({ protocol }) => FAMILIES.test(protocol.name))
    .map((suite) => [suite.protocol.name, suite] as const),
)('%s', (_, suite) => {
  test('the property that catches a planted bug applies with any further fault or node', () => {
    for (const { config, caughtBy } of suite.variants) {
      const all = widerThan(suite, config)
      expect(all.length).toBeGreaterThan(0)
      for (const wider of all) expect(lostIn(suite, config, wider).map(({ name }) => name)).not.toContain(caughtBy)
    }
  })

  test('any other property that a further fault or node switches off is violated there', () => {
    const excused = new Set<string>()
    const unexcused = new Set<string>()
    for (const name of Object.keys(suite.protocol.definition.configs))
      for (const wider of widerThan(suite, name))
        for (const property of lostIn(suite, name, wider)) {
          const added = Object.keys(wider.faults ?? {}).find(
            (kind) => !(suite.protocol.definition.configs[name] as Config).faults?.[kind],
          )
          // A property with a view applies only where that view is true.
          const key = `${added ?? 'node'}: ${property.name}`
          if (excused.has(key) || (isLiveness(property) && property.view !== undefined)) continue
          if (NOT_PROMISED[added ?? 'node']?.includes(property.name)) continue
          const request = { seed: 1, start: 0, count: 150, depth: 200, open: [property.name], until: [property.name] }
          const found = isLiveness(property)
            ? undefined
            : new Sampler(suite.protocol, [property], { config: wider }).batch(request).findings[0]
          ;(found?.run === undefined && found?.stall === undefined ? unexcused : excused).add(key)
        }
    expect([...unexcused].filter((key) => !excused.has(key))).toEqual([])
  })
})
