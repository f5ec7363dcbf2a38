/**
 * Compares `exhaust`, each reduction and `check` with a naive search, on generated protocols and mutants of shipped ones.
 * SOUNDNESS_CASES and SOUNDNESS_SEED select a longer or different run. SOUNDNESS_STATES deepens the naive search, which stops
 * after the level that exceeds this number of states.
 */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { check, exhaust } from '../../api/index.js'
import { type Reductions, searchOf } from '../../explore/exhaustive/index.js'
import { catchModelError } from '../../kernel/base/catch-model-error.js'
import { type AnyProtocol, ModelError } from '../../kernel/index.js'
import { suite } from '../../properties/kinds/suite.js'
import { tries } from '../harness/thorough.js'
import { expectSameAsExplicit } from '../searches/symbolic.js'
import { deriveProperties, type OracleProperty } from './derived-properties.js'
import { mutate, mutations } from './mutations.js'
import { type NaiveResult, searchNaively } from './oracle.js'
import { buildGenerated, generatedShapes } from './protocols.js'
import { buildShipped, shippedShapes } from './shipped-protocols.js'

const CASES = Number(process.env.SOUNDNESS_CASES ?? tries(100, 2_000))
const SEED = Number(process.env.SOUNDNESS_SEED ?? 1)
const NAIVE_STATES = Number(process.env.SOUNDNESS_STATES ?? 12)
const SYMBOLIC_STATES = 10 * NAIVE_STATES
const FORBIDDEN_STATES = 1
const REDUCTIONS: readonly Reductions[] = [
  {},
  { obsolete: true },
  { symmetry: true },
  { obsolete: true, symmetry: true },
]

const anyCases = fc.record({
  shape: fc.oneof({ weight: 4, arbitrary: generatedShapes }, { weight: 1, arbitrary: shippedShapes }),
  changes: fc.array(mutations, { minLength: 1, maxLength: 2 }),
  projection: fc.constantFrom('anonymous', 'anonymous', 'anonymous', 'ordered', 'network', 'final'),
  order: fc.constantFrom('breadth-first', 'breadth-first', 'breadth-first', 'depth-first'),
})

/** Few faults and no client let the oracle search deep enough to see a dropped message come back to life. */
const revivalCases = anyCases.chain((rest) =>
  fc.tuple(generatedShapes, mutations).map(([shape, change]): typeof rest => ({
    ...rest,
    shape: { ...shape, peers: 1, go: null, faults: {} },
    changes: [{ ...change, kind: 'undo' }],
  })),
)
const cases = fc.oneof({ weight: 3, arbitrary: anyCases }, { weight: 1, arbitrary: revivalCases })

interface Subject {
  readonly protocol: AnyProtocol
  readonly naive: NaiveResult
  readonly expected: readonly OracleProperty[]
}

const depthLimit = ({ isComplete, levels }: NaiveResult) => (isComplete ? {} : { depth: levels.length - 1 })

/** Returns the status of each declaration. */
function compareSearch(
  { protocol, naive, expected }: Subject,
  reductions: Reductions,
  order: 'breadth-first' | 'depth-first',
): string[] {
  const properties = expected.map(({ property }) => property)
  const search = searchOf(protocol, properties, { reductions, order, untilDecided: true, limits: depthLimit(naive) })
  const report = search.run()
  search.release()
  // On FIFO links, dropping a message saves the step that delivers it.
  const savesSteps = protocol.definition.network?.order === 'fifo' && reductions.obsolete === true
  for (const [i, { property, distance, takeMissed }] of expected.entries()) {
    const { length } = report.findings[i]!
    const label = `'${property.name}' with ${JSON.stringify(reductions)}`
    const missed = takeMissed?.() ?? []
    if (length === undefined) expect(missed, `states missed by ${label}`).toEqual([])
    if (distance === undefined) {
      if (naive.isComplete || !savesSteps) expect(length, label).toBeUndefined()
    } else if (order === 'depth-first') expect(length, label).toBeDefined()
    else if (savesSteps || property.kind === 'finally') expect(length ?? Infinity, label).toBeLessThanOrEqual(distance)
    else expect(length, label).toBe(distance)
  }
  // The reference has no observers, whose states the engine counts.
  if (Object.keys(reductions).length === 0 && protocol.definition.observers === undefined)
    expect(report.distinct).toBe(naive.levels.flat().length)
  return report.declarations.map(({ reduction, status }) => `${reduction} ${status}`)
}

/** Symbolic search takes no depth limit, so beyond the naive levels it is compared with a complete explicit search. */
function compareSymbolic({ protocol, naive, expected }: Subject, obsolete: boolean): string[] {
  const properties = expected.map(({ property }) => property)
  const options = { reductions: { obsolete }, untilDecided: true }
  // A handler may throw beyond the levels that the naive search saw.
  const same = catchModelError(() => expectSameAsExplicit(protocol, properties, options, SYMBOLIC_STATES))
  if (same === undefined || (same instanceof ModelError && !naive.isComplete)) return []
  if (same instanceof ModelError) throw same
  const { findings, distinct, declarations } = same.report
  for (const [i, { property, distance }] of expected.entries()) {
    const label = `'${property.name}', symbolic, obsolete ${obsolete}`
    if (distance !== undefined) expect(findings[i]!.length, label).toBeDefined()
    else if (naive.isComplete) expect(findings[i]!.length, label).toBeUndefined()
  }
  if (naive.isComplete && !obsolete && protocol.definition.observers === undefined)
    expect(distinct).toBe(naive.levels.flat().length)
  return declarations.map(({ status }) => `symbolic ${status}`)
}

async function compareCommands({ protocol, naive, expected }: Subject): Promise<void> {
  const [known, deepest] = expected
  const asked = [...(deepest ? [deepest] : []), ...(naive.isComplete ? [known!] : [])]
  if (asked.length === 0 || naive.levels.length === 1) return
  // The naive search knows only the declared scope, so going beyond it would cost time and test nothing.
  const subject = suite(protocol as never, asked.map(({ property }) => property) as never, { worlds: false })
  const violated = deepest ? [deepest.property.name] : []
  const namesOf = (properties: readonly { name: string; verdict: string }[]): string[] =>
    properties.filter(({ verdict }) => verdict === 'invalid').map(({ name }) => name)
  const exhausted = await exhaust(subject, { workers: 1, ...depthLimit(naive) })
  expect(namesOf(exhausted.properties), 'exhaust').toEqual(violated)
  // `check` searches 20 states per run, and no fewer than 50.
  const runs = 3 + Math.ceil(naive.levels.flat().length / 10)
  const checked = await check(subject, { workers: 1, runs, depth: naive.levels.length - 1, states: 5_000 })
  expect(namesOf(checked.targets[0]!.properties), 'check').toEqual(violated)
}

test('every search agrees with the naive one', { timeout: 300_000 + CASES * 2_000 }, async () => {
  const statuses = new Set<string>()
  await fc.assert(
    fc.property(cases, async ({ shape, changes, projection, order }) => {
      const protocol = changes.reduce(mutate, 'name' in shape ? buildShipped(shape) : buildGenerated(shape))
      const naive = searchNaively(protocol, NAIVE_STATES)
      const subject = { protocol, naive, expected: deriveProperties(naive.levels, projection, FORBIDDEN_STATES) }
      for (const reductions of REDUCTIONS)
        for (const status of compareSearch(subject, reductions, order)) statuses.add(status)
      for (const obsolete of [false, true])
        for (const status of compareSymbolic(subject, obsolete)) statuses.add(status)
      await compareCommands(subject)
    }),
    { numRuns: CASES, seed: SEED, plugins: [fc.unbiased()], endOnFailure: true },
  )
  // The generators must produce both true and false declarations.
  expect([...statuses]).toEqual(
    expect.arrayContaining(['obsolete dropped', 'obsolete verified', 'symmetry dropped', 'symmetry verified']),
  )
  expect([...statuses]).toEqual(expect.arrayContaining(['symbolic dropped', 'symbolic verified']))
})
