/** Injects faults into the engine. The audit must turn each of them into an internal error. */
import { describe, expect, test } from 'vitest'
import { KernelBug } from '../../../kernel/index.js'
import { oneOf, range, variables } from '../../../kernel/machine/index.js'
import { createSearchWorkers } from '../../../runner/search/threads.js'
import { pingPong } from '../../../test/protocols/minimal.js'
import { copyCheckpoint } from '../../../test/searches/checkpoints.js'
import { diskInMemory } from '../../../test/searches/disk.js'
import type { Engine } from '../../engine/engine.js'
import type { Exports } from '../../engine/wasm-exports.js'
import { machineChecker } from '../model/machine-instance.js'
import { protocolChecker } from '../model/protocol-instance.js'
import { auditSearch } from './audit.js'
import type { Checkpoint } from './breadth-first.js'
import type { ModelChecker, ModelCheckerOptions } from './model-checker.js'

/** A walk from one corner of a square to the opposite one. */
function gridChecker(side: number, options: ModelCheckerOptions): ModelChecker {
  const { machine } = variables(() => ({ x: oneOf(...range(1, side)), y: oneOf(...range(1, side)) }))
  const grid = machine({
    name: 'grid',
    configs: { only: {} },
    init: () => ({ x: 1, y: 1 }),
    actions: () => ({ Right: ({ x }) => x < side && { x: x + 1 }, Up: ({ y }) => y < side && { y: y + 1 } }),
  })
  return machineChecker(grid, [], options)
}

const MODELS: Readonly<Record<string, (options: ModelCheckerOptions) => ModelChecker>> = {
  machine: (options) => gridChecker(8, options),
  protocol: (options) =>
    protocolChecker(pingPong(4), [], { ...options, system: { faults: { loss: 1, duplication: 1 } } }),
}

/** The engine of a faulty search is never released, so no later search gets it from the pool. */
function replaceExports(checker: ModelChecker, replace: (wasm: Exports) => Partial<Exports>): void {
  const { engine } = checker.model.rows
  Object.assign(engine, { wasm: { ...engine.wasm, ...replace(engine.wasm) } })
}

/** Damages the engine after its last expansion. */
function damageAtEnd({ search }: ModelChecker, damage: (engine: Engine) => void): void {
  const run = search.run.bind(search)
  search.run = (judge, shouldStop) => {
    const state = run(judge, shouldStop)
    damage(search.model.engine)
    return state
  }
}

/** A writable view of the keys in memory. */
function keysOf(engine: Engine): BigUint64Array {
  return new BigUint64Array(engine.row.buffer, engine.wasm.statesAddress() >>> 0, engine.wasm.held())
}

/** The models leave this bit of a key unused, so setting it gives a key that no state has. */
const UNUSED_BIT = 1n << 63n

function expectFlaw(checker: ModelChecker, flaw: RegExp): void {
  expect(() => checker.run()).toThrow(
    expect.objectContaining({ name: KernelBug.name, message: expect.stringMatching(flaw) }),
  )
  expect(checker.report().end).toBe('running')
}

describe.each(Object.entries(MODELS))('a %s', (_, create) => {
  describe.each<[string, ModelCheckerOptions]>([
    ['breadth first', {}],
    ['breadth first, to a depth', { limits: { depth: 5 } }],
    ['breadth first, to a number of states', { limits: { states: 20 } }],
    ['depth first', { order: 'depth-first' }],
    ['depth first, to a depth', { order: 'depth-first', limits: { depth: 5 } }],
  ])('%s', (_, options) => {
    test('the audit of a correct search changes nothing in its report', () => {
      const checker = create(options)
      checker.search.run()
      const before = checker.report()
      auditSearch(checker.search, false)
      expect(checker.report()).toEqual(before)
      checker.release()
    })

    test('a state that overwrites another fails the checksum', () => {
      const checker = create(options)
      damageAtEnd(checker, (engine) => keysOf(engine).copyWithin(7, 6, 7))
      expectFlaw(checker, /hash table does not match/)
    })

    test('a lost state is found although the hash table is consistent', () => {
      const checker = create(options)
      damageAtEnd(checker, (engine) => {
        keysOf(engine)[7]! |= UNUSED_BIT
        engine.wasm.finishRestore()
      })
      // The sample may include either a parent of the lost state, or the invalid key in its place.
      expectFlaw(checker, /a successor of state \d+ is not stored|state 7 cannot be expanded again/)
    })

    test('an early end is found', () => {
      const checker = create(options)
      replaceExports(checker, (wasm) => ({
        expand: (from, to, statesMax) => (from < 3 ? wasm.expand(from, to, statesMax) : to),
        successors: (state) => (state < 3 ? wasm.successors(state) : 0),
      }))
      expectFlaw(checker, /\d+ of \d+ states were expanded/)
    })
  })

  test.each([false, true])('an early end is found even if the counts agree (on disk: %s)', (isOnDisk) => {
    const checker = create({ disk: isOnDisk ? diskInMemory() : undefined })
    replaceExports(checker, (wasm) => ({
      expand: (from, to, statesMax) => (from < 3 ? wasm.expand(from, to, statesMax) : to),
      expansions: wasm.size,
    }))
    expectFlaw(checker, /a successor of state \d+ is not stored/)
  })

  test('states that the search never saw are found', () => {
    const checker = create({})
    replaceExports(checker, (wasm) => ({ size: () => Math.min(10, wasm.size()) }))
    expectFlaw(checker, /10 of \d+ states were checked/)
  })

  test.each([
    { damage: 'duplicate', from: 6, to: 7, flaw: /stored 2 times on disk/ },
    { damage: 'lost state', from: 7, to: 6, flaw: /is not stored/ },
  ])('a $damage on disk is found', ({ from, to, flaw }) => {
    const disk = diskInMemory()
    const checker = create({ disk })
    damageAtEnd(checker, () => {
      const key = new Uint8Array(8)
      disk.read(key, 8 * from)
      disk.write(key, 8 * to)
    })
    expectFlaw(checker, flaw)
  })

  describe('resumed', () => {
    const resume = (last: Checkpoint): ModelChecker => create({ checkpoints: { last, offer() {} } })

    /** Returns the tenth checkpoint of a search. */
    function takeCheckpoint(inject: (checker: ModelChecker) => void = () => {}): Checkpoint {
      let last: Checkpoint | undefined
      let offers = 0
      const offer = (take: () => Checkpoint): void => {
        if (++offers === 10) last = copyCheckpoint(take())
      }
      const checker = create({ checkpoints: { offer } })
      inject(checker)
      checker.run(() => last && 'interrupted')
      return last!
    }

    test('a duplicate in the checkpoint is found', () => {
      const last = takeCheckpoint()
      new BigUint64Array(last.image.states.buffer).copyWithin(3, 2, 3)
      expectFlaw(resume(last), /stored twice.*checkpoint may be damaged/)
    })

    test('an expansion that was skipped before the checkpoint is found', () => {
      const last = takeCheckpoint((checker) =>
        replaceExports(checker, (wasm) => ({
          expand: (from, to, statesMax) => wasm.expand(from, from === 1 ? to - 1 : to, statesMax) && to,
        })),
      )
      expectFlaw(resume(last), /states were expanded/)
    })

    test('a checkpoint without a count of expansions passes', () => {
      const last = takeCheckpoint()
      const { expansions, ...progress } = last.progress
      expect(expansions).toBeGreaterThan(0)
      const checker = resume({ ...last, progress })
      replaceExports(checker, (wasm) => ({ expansions: () => wasm.expansions() - expansions! }))
      expect(checker.run()).toMatchObject({ end: 'complete', distinct: create({}).run().distinct })
    })
  })
})

test.each([
  { isRehashed: false, flaw: /hash table does not match/ },
  { isRehashed: true, flaw: /stored twice/ },
])('a duplicate outside the samples of a large search is found (rehashed: $isRehashed)', ({ isRehashed, flaw }) => {
  const checker = gridChecker(200, {})
  damageAtEnd(checker, (engine) => {
    keysOf(engine).copyWithin(35_002, 35_001, 35_002)
    if (isRehashed) engine.wasm.finishRestore()
  })
  expectFlaw(checker, flaw)
})

test('a duplicate that arises while several threads search is found', () => {
  const checker = gridChecker(40, { searchWorkers: { ...createSearchWorkers(2)!, from: 0, isForced: true } })
  replaceExports(checker, (wasm) => ({
    expand(from, to, statesMax) {
      if (from === 10) {
        keysOf(checker.model.rows.engine).copyWithin(7, 6, 7)
        expect(wasm.workerCount()).toBe(1)
      }
      return wasm.expand(from, to, statesMax)
    },
  }))
  expectFlaw(checker, /hash table does not match/)
})
