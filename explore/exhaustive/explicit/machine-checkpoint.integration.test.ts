/** Resumes generated machines with constraints and Records, whether or not a copy of the model was finding the lines that ran. */
import * as fc from 'fast-check'
import { List, Record } from 'immutable'
import { afterEach, expect, test } from 'vitest'
import { drawValues } from '../../../kernel/draws/index.js'
import { anyValue, each, variables } from '../../../kernel/machine/index.js'
import { actionCalls } from '../../../kernel/machine-adapter/internal.js'
import { suiteOf } from '../../../properties/internal.js'
import { always, machineSuite } from '../../../properties/kinds/index.js'
import { comparableResult, copyCheckpoint } from '../../../test/searches/checkpoints.js'
import { type Probes, ReachedActions } from '../../analyses/causes/index.js'
import { ModelMismatch } from '../../engine/query-log.js'
import { searchOf } from '../sound-search.js'
import type { Checkpoint, Checkpoints } from './breadth-first.js'

interface Design {
  readonly nodes: number
  readonly clockMax: number
  readonly lengthMax: number
  readonly step: number
}

/** Each call has its own Record class, as each copy of a model's file has. */
function build({ nodes, clockMax, lengthMax, step }: Design) {
  const Message = Record({ clock: 0 })
  const ids = [0, 1, 2].slice(0, nodes)
  const { machine, forSome } = variables(() => ({
    clock: each(ids, anyValue<number>()),
    queue: each(ids, anyValue<List<ReturnType<typeof Message>>>()),
  }))
  const ring = machine({
    name: 'ring',
    configs: { only: {} },
    init: () => ({ clock: 0, queue: List() }),
    constraint:
      () =>
      ({ clock, queue }) =>
        ids.every((id) => clock.get(id) <= clockMax && queue.get(id).size <= lengthMax),
    actions: () => ({
      Send: forSome(ids, (id) => ({ clock, queue }) => ({
        queue: queue.set(id, queue.get(id).push(Message({ clock: clock.get(id) }))),
      })),
      Receive: forSome(ids, (id) => ({ clock, queue }) => {
        const [message, to] = [queue.get(id).first(), (id + 1) % nodes]
        if (message === undefined) return false
        return {
          queue: queue.set(id, queue.get(id).shift()),
          clock: clock.set(to, Math.max(clock.get(to), message.clock) + step),
        }
      }),
    }),
  })
  return machineSuite(ring, [
    always('clocks stay small', ({ clock }) => ids.every((id) => clock.get(id) <= clockMax + step)),
  ])
}

const probes = { sites: [], during: (_: unknown, call: () => unknown) => call() } as unknown as Probes

function search(design: Design, checkpoints?: Checkpoints) {
  const { protocol, properties } = suiteOf(build(design))
  const running = searchOf(protocol, properties, { checkpoints })
  const { resumed } = running.run()
  const result = comparableResult(running, properties)
  running.release()
  return { result, resumed }
}

function checkpointsOf(design: Design, tables: 'own' | 'shared'): Checkpoint[] {
  const taken: Checkpoint[] = []
  const listener = new ReachedActions(build(design).machine, probes, tables)
  listener.start()
  search(design, { offer: (take) => void taken.push(copyCheckpoint(take())) })
  actionCalls.listener = undefined
  expect(listener.stop()).not.toBeNull()
  return [taken[taken.length >> 1]!, taken.at(-1)!]
}

const formerIdsOf = (design: Design) => (isUsed: boolean) => {
  actionCalls.listener = isUsed ? new ReachedActions(build(design).machine, probes, 'shared') : undefined
}

afterEach(() => {
  actionCalls.listener = undefined
})

const [small, offer] = [fc.integer({ min: 1, max: 2 }), (): void => {}]
const designs = drawValues(
  fc.record({
    nodes: fc.integer({ min: 2, max: 3 }),
    clockMax: fc.integer({ min: 2, max: 3 }),
    lengthMax: small,
    step: small,
  }),
  { seed: 1, count: 6 },
)

test.each(designs)('resumes %j with the result of an uninterrupted search', (design) => {
  const { result } = search(design)
  for (const last of checkpointsOf(design, 'own'))
    expect(search(design, { last, offer })).toEqual({
      result,
      resumed: expect.objectContaining({ states: last.progress.judged }),
    })
})

test('ids that a copy has shifted are reproduced, but do not excuse a changed model', () => {
  const design = { nodes: 2, clockMax: 3, lengthMax: 2, step: 1 }
  const { result } = search(design)
  const [last] = checkpointsOf(design, 'shared')
  expect(() => search(design, { last, offer })).toThrow(ModelMismatch)
  expect(search(design, { last, offer, useFormerIds: formerIdsOf(design) }).result).toEqual(result)
  actionCalls.listener = undefined
  const changed = { ...design, step: 2 }
  expect(() => search(changed, { last, offer, useFormerIds: formerIdsOf(changed) })).toThrow(ModelMismatch)
})
