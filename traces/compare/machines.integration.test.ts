/** Compares plain machines by their actions and resulting states. */
import { expect, test } from 'vitest'
import { DivergenceSampler } from '../../explore/random/sample/diverge.js'
import { schedulerDefault } from '../../explore/walks/schedulers/index.js'
import { ANY, between, choose, oneOf, range, subsetOf, variables } from '../../kernel/machine/index.js'
import { always, machineSuite } from '../../properties/kinds/index.js'
import { suiteOf } from '../../properties/kinds/machine-protocol.js'
import { renderDivergence } from '../render/compare/comparison.js'
import { type Divergence, lastStep } from './index.js'

const { machine } = variables(() => ({ n: oneOf(...range(0, 99)), seen: subsetOf(range(0, 9)) }))
type Definition = Parameters<typeof machine>[0]
const start = { n: 0, seen: [] }

function protocol(
  actions: ReturnType<NonNullable<Definition['actions']>>,
  init: ReturnType<Definition['init']> = start,
) {
  const made = machine({ name: 'counter', configs: { only: {} }, init: () => init, actions: () => actions })
  return suiteOf(machineSuite(made, [always('anything', () => true)])).protocol
}

const Add = protocol({ Add: ({ n, seen }) => n < 3 && { n: n + 1, seen: seen.add(n) } })

function divergencePoint(variant: typeof Add, base = Add): Divergence | undefined {
  const diverger = new DivergenceSampler({ base, variant }, {}, schedulerDefault)
  const { found } = diverger.batch({ seed: 1, start: 0, count: 200, depth: 30 })
  if (found === undefined) return undefined
  const run = diverger.runAt(found.side, 1, found.run, 30)
  const origin = { seed: 1, run: found.run, steps: run.length }
  return diverger.divergence(run, { modelFiles: { base: null, variant: null }, origin })
}

const drawn = (divergence: Divergence) =>
  renderDivergence(
    divergence,
    { names: { base: 'counter', variant: 'other' } },
    { width: 100, ascii: false, color: false },
  )

test('equivalent machines do not diverge, however their actions are written', () => {
  const same = protocol({ Add: ({ n, seen }) => (n === 3 ? false : [{ seen: seen.add(n), n: n + 1 }]) })
  expect(divergencePoint(same)).toBeUndefined()
  expect(divergencePoint(protocol({}, { n: ANY, seen: [] }), protocol({}, { n: ANY, seen: [] }))).toBeUndefined()
})

test('splits the changes of a diverging action into common and one-sided ones', () => {
  const found = divergencePoint(
    protocol({ Add: ({ n, seen }) => n < 3 && { n: n === 2 ? 5 : n + 1, seen: seen.add(n) } }),
  )!
  expect(found).toMatchObject({ step: 3, kind: 'effects', differsIn: ['changes'] })
  expect(drawn(found)).toMatchInlineSnapshot(`
    "≠ DIFFERENT: After the same 2 steps, “Add” gives n 2→3 in the base, and n 2→5 in the variant.
      counter against other · config only {} · seed 1, run 0 · 3 steps ·
        1-minimal (no step can be removed)
    ────────────────────────────────────────────────────────────────────────────────────────────────────
       0 start  n 0; seen {}
       1 Add    n 0→1; seen added 0
       2 Add    n 1→2; seen added 1
    ────────────────────────────────────────────────────────────────────────────────────────────────────
    STEP 3    Add
    BOTH      seen added 2
    ─────────────────────────────────────────────────┬──────────────────────────────────────────────────
    base: counter                                    │ variant: other
    ≠ n 2→3                                          │ ≠ n 2→5
    ────────────────────────────────────────────────────────────────────────────────────────────────────
    "
  `)
})

test('reports an action or a successor state that only one machine has', () => {
  const cheat = divergencePoint(
    protocol({ Add: ({ n }) => n < 3 && { n: n + 1 }, Cheat: ({ n }) => n === 1 && { n: 9 } }),
    protocol({ Add: ({ n }) => n < 3 && { n: n + 1 } }),
  )!
  expect(cheat).toMatchObject({ step: 2, kind: 'enabled', foundIn: 'variant' })
  expect(lastStep(cheat, 'base')).toBeUndefined()
  expect(drawn(cheat)).toMatchInlineSnapshot(`
    "≠ DIFFERENT: After the same first step, the variant can take “Cheat”, and the base cannot.
      counter against other · config only {} · seed 1, run 0 · 2 steps ·
        1-minimal (no step can be removed)
    ────────────────────────────────────────────────────────────────────────────────────────────────────
       0 start  n 0; seen {}
       1 Add    n 0→1
    ────────────────────────────────────────────────────────────────────────────────────────────────────
    STEP 2    Cheat
    ─────────────────────────────────────────────────┬──────────────────────────────────────────────────
    base: counter                                    │ variant: other
    ≠ cannot take this step: it is not enabled here  │ ≠ n 1→9
    ────────────────────────────────────────────────────────────────────────────────────────────────────
    "
  `)
  const jump = (from: number, to: number) =>
    protocol({ Jump: ({ n }) => n === 0 && range(from, to).map((next) => ({ n: next })) })
  const wider = divergencePoint(jump(1, 21), jump(1, 20))!
  expect(wider).toMatchObject({ step: 1, kind: 'enabled', foundIn: 'variant' })
  expect(drawn(wider)).toMatchInlineSnapshot(`
    "≠ DIFFERENT: In the very first step, the variant can take “Jump” to n 0→21, and the base cannot.
      counter against other · config only {} · seed 1, run 4 · 1 step ·
        1-minimal (no step can be removed)
    ────────────────────────────────────────────────────────────────────────────────────────────────────
       0 start  n 0; seen {}
    ────────────────────────────────────────────────────────────────────────────────────────────────────
    STEP 1    Jump
    ─────────────────────────────────────────────────┬──────────────────────────────────────────────────
    base: counter                                    │ variant: other
    ≠ cannot take this step: the only choices here   │ ≠ n 0→21
        are “n 0→1”, “n 0→2”, “n 0→3”, “n 0→4”,      │
        “n 0→5”, “n 0→6”, “n 0→7”, “n 0→8” and 12    │
        more                                         │
    ────────────────────────────────────────────────────────────────────────────────────────────────────
    "
  `)
})

test('reports different initial states, whether there is one or several', () => {
  const from = (init: Parameters<typeof protocol>[1]) => protocol({ Add: ({ n }) => n < 3 && { n: n + 1 } }, init)
  const starts = [start, { n: 1, seen: [] }, [start, { n: 1, seen: [] }], [start, { n: 2, seen: [] }]]
  for (const [i, one] of starts.entries())
    for (const [j, other] of starts.entries()) {
      const found = divergencePoint(from(one), from(other))
      expect(found?.kind, `${i} against ${j}`).toBe(i === j ? undefined : 'start')
      if (found !== undefined) expect(found).toMatchObject({ step: 0, base: { steps: [] }, variant: { steps: [] } })
    }
  expect(drawn(divergencePoint(from(starts[3]), from(starts[2]))!)).toMatch(
    /≠ n 1 +│ ≠ cannot start like this: the only choices here\s.*│ .*“n 0, seen {}”, “n 2, seen {}”/s,
  )
  expect(drawn(divergencePoint(from(starts[1]), from(starts[3]))!)).toMatchInlineSnapshot(`
    "≠ DIFFERENT: The base and the variant start differently.
      counter against other · config only {} · seed 1, run 0 · 0 steps (shrunk from 1) ·
        1-minimal (no step can be removed)
    ────────────────────────────────────────────────────────────────────────────────────────────────────
    START     before the first step
    ─────────────────────────────────────────────────┬──────────────────────────────────────────────────
    base: counter                                    │ variant: other
    ≠ n 0                                            │ ≠ n 1
    ────────────────────────────────────────────────────────────────────────────────────────────────────
    "
  `)
})

test('refuses machines with different variables', () => {
  const other = variables(() => ({ m: oneOf(0, 1) })).machine({
    name: 'other',
    configs: { only: {} },
    init: () => ({ m: 0 }),
    actions: () => ({}),
  })
  const { protocol: variant } = suiteOf(machineSuite(other, [always('anything', () => true)]))
  expect(() => divergencePoint(variant)).toThrow(
    'expected the variables of counter, with which it is compared: ["n","seen"], got ["m"]',
  )
})

test('compares actions that are too wide to list by their choices, and calls no step impossible', () => {
  const adding = (label: string, modulus: number, first = 0) =>
    protocol({ Add: () => ({ n: choose(label, between(first, first + 10 ** 12)) % modulus }) })
  expect(divergencePoint(adding('amount', 90), adding('amount', 90))).toBeUndefined()
  expect(divergencePoint(adding('amount', 91), adding('amount', 90))).toMatchObject({ step: 1, kind: 'effects' })
  expect(divergencePoint(adding('sum', 90), adding('amount', 90))).toBeUndefined()
  expect(() => divergencePoint(adding('sum', 90, 10 ** 13), adding('amount', 90))).toThrow('too many to compare')
})
