import { expect, test } from 'vitest'
import { fairnessOf } from '../../explore/liveness/graph/index.js'
import { isLiveness } from '../../kernel/base/property-kinds/index.js'
import type { AnyProtocol } from '../../kernel/index.js'
import type { Suite } from '../../properties/kinds/index.js'
import { registerCopies } from './copies.js'
import { shippedSuite } from './shipped.js'

/** Returns the weak fairness of a renamed property, in a copy of Raft whose server has renamed a timer and whose clerk adds one. */
async function weakFairnessAfter(edit: (kinds: readonly string[]) => string[]): Promise<readonly string[] | undefined> {
  const shipped = (await shippedSuite('raft'))!
  const { definition } = shipped.protocol
  const { server, clerk } = definition.roles
  const { heartbeat, election } = server!.definition.timeout!
  const roles = {
    server: { definition: { ...server!.definition, timeout: { election, beat: heartbeat } } },
    clerk: { definition: { ...clerk!.definition, timeout: { ...clerk!.definition.timeout, linger: heartbeat } } },
  }
  const protocol = { ...shipped.protocol, definition: { ...definition, roles } } as AnyProtocol
  const original = shipped.properties
    .filter(isLiveness)
    .find(({ fairness }) => fairness?.weak?.includes('timeout heartbeat'))!
  const fairness = { weak: edit(original.fairness!.weak!) }
  const properties = shipped.properties.map((each) =>
    each === original ? { ...each, name: 'renamed', fairness } : each,
  )
  const copy = { ...shipped, protocol, properties, variants: [], copiedFrom: 'raft' } as Suite
  await registerCopies(new Map([['copy', copy]]))
  return fairnessOf({ fairness }, { protocol, config: {} }).weak
}

const withNewName = (kinds: readonly string[]): string[] => kinds.map((kind) => kind.replace('heartbeat', 'beat'))

test("a copy's fairness gains the added timers despite renames, unless the user has edited it", async () => {
  expect(await weakFairnessAfter(withNewName)).toContain('timeout linger')
  expect(await weakFairnessAfter((kinds) => [...withNewName(kinds), 'restart'])).not.toContain('timeout linger')
})
