/** `faultline exhaust` on plain machines, built-in and from files. */
import { dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import { contract } from '../contract.js'
import { expectRefused, fileWith, model, quickly } from '../run.js'

interface Exhausted {
  readonly verdict: string
  readonly complete: boolean
  readonly distinct: number
  readonly generated: number
  readonly depth: number
  readonly properties: readonly {
    readonly name: string
    readonly verdict: string
    readonly expected: string
    readonly counterexample?: {
      readonly length: number
      readonly minimality: string
      readonly trace?: string
      readonly steps: readonly { readonly action: string | null; readonly state: object }[]
    }
  }[]
}

const exhausted = async (args: readonly string[]) => {
  const ended = await quickly(['exhaust', ...args, '--json'])
  return { code: ended.code, ...contract<Exhausted>(ended, 'exhaust') }
}

test('two-phase commit with seven resource managers has the same state count as its TLA+ module', async () => {
  const result = await exhausted(['specs/two-phase-commit', '--config', '{"rms":7}'])
  expect(result).toMatchObject({ code: 0, verdict: 'valid', complete: true, distinct: 296_448, generated: 2_744_706 })
})

test('a puzzle is solved by its shortest counterexample, drawn action by action', async () => {
  const { code, properties } = await exhausted(['specs/die-hard'])
  expect(code).toBe(1)
  const solution = properties.find(({ verdict }) => verdict === 'invalid')!
  expect(solution).toMatchObject({ expected: 'refuted', counterexample: { length: 6 } })
  expect(solution.counterexample!.steps.map(({ action }) => action)).toHaveLength(7)
  const { stdout } = await quickly(['exhaust', 'specs/die-hard', '--property', solution.name])
  expect(stdout).toContain('✗  6 BigToSmall     big 5→4; small 2→3')
  expect(stdout).not.toContain('no jug exceeds its capacity')
})

test('reports depth, state and time limits', async () => {
  const deep = await quickly(['exhaust', 'specs/paxos', '--depth', '3'])
  expect(deep.code).toBe(2)
  expect(deep.stdout).toMatch(/passed\n.*every state within 3 steps/s)
  const few = await exhausted([
    'specs/two-phase-commit',
    '--states',
    '40',
    '--property',
    'no resource manager commits while another aborts',
  ])
  expect(few).toMatchObject({ code: 0, verdict: 'valid', complete: false })
  const late = await exhausted(['specs/two-phase-commit', '--config', 'ten', '--time-limit', '1s'])
  expect(late).toMatchObject({ code: 2, verdict: 'unknown', complete: false })
  for (const { verdict } of late.properties) expect(verdict).toBe('unknown')
})

test('depth-first search of a machine finds the same states, and a solution that need not be shortest', async () => {
  const { distinct, properties } = await exhausted(['specs/die-hard', '--search', 'depth-first', '--all'])
  expect(distinct).toBe(16)
  const solution = properties.find(({ verdict }) => verdict === 'invalid')!.counterexample!
  expect(solution).toMatchObject({ minimality: 'unshrunk' })
  expect(solution.steps.at(-1)!.state).toMatchObject({ big: 4 })
  const { stdout } = await quickly(['exhaust', 'specs/die-hard', '--search', 'depth-first', '--verbose'])
  expect(stdout).toContain(`violated in ${solution.length} steps, expected`)
})

const COUNTER = `
import { machineSuite, always } from 'faultline/properties'
import { range, oneOf, variables } from 'faultline/machine'
const { machine } = variables(({ most }: { most: number }) => ({ n: oneOf(...range(0, most)) }))
export const counter = machineSuite(
  machine({
    name: 'counter',
    configs: { small: { most: 3 } },
    init: () => ({ n: 0 }),
    actions: ({ most }) => ({ Add: ({ n }) => n < most && { n: n + 1 } }),
  }),
  [always('it stays below three', ({ n }) => n < 3)],
)
`

test('a machine of a file is found by its file, by its export, and by its name', async () => {
  const file = fileWith(COUNTER, 'counter.ts')
  for (const words of [[file], ['counter', '--model-file', file]]) {
    const result = await exhausted(words)
    expect(result).toMatchObject({ code: 1, verdict: 'invalid', distinct: 4, generated: 4 })
    expect(result.properties[0]!.counterexample!.length).toBe(3)
  }
})

test('in a file with both, the machine is the default and the protocol is selected by name', async () => {
  const protocol = `export { small } from ${JSON.stringify(model('safe.ts'))}`
  const file = fileWith(`${COUNTER}\n${protocol}`, 'both.ts')
  for (const word of [file, `${file}/counter`]) expect(await exhausted([word])).toMatchObject({ code: 1, distinct: 4 })
  expect(await exhausted([`${file}/small`])).toMatchObject({ target: 'small-safe' })
})

test('names the actions that never occurred', async () => {
  const lame = COUNTER.replace('n: n + 1 } }', 'n: n + 1 }, Fly: ({ n }) => n > 9 && {} }')
  const file = fileWith(lame, 'lame.ts')
  expect((await quickly(['exhaust', file, '--verbose'])).stdout).toMatch(/actions +1 of 2 happened.*Fly/)
  expect(await exhausted([file])).toMatchObject({ actionsNever: ['Fly'] })
  expect((await quickly(['exhaust', 'specs/die-hard', '--all', '--verbose'])).stdout).toContain('all 6 happened')
})

test('a machine with a constraint is valid within it, and the report says so', async () => {
  const bounded = COUNTER.replace('init:', 'constraint: () => ({ n }) => n < 2,\n    init:')
  const { code, stdout } = await quickly(['exhaust', fileWith(bounded, 'bounded.ts')])
  expect(code).toBe(0)
  expect(stdout).toContain('Proved for this scope, within the constraint')
  expect(stdout).toContain('2 states')
})

test('a counterexample can be shown without its machine and replayed on it, but not on a changed one', async () => {
  const file = fileWith(COUNTER, 'counter.ts')
  const cwd = dirname(file)
  const { properties } = await exhausted([file, '--out', join(cwd, 'out')])
  const trace = properties[0]!.counterexample!.trace!
  const [shown, replayed, shrunk, changed] = await Promise.all([
    quickly(['show', trace, '--ascii']),
    quickly(['replay', trace]),
    quickly(['shrink', trace]),
    quickly(['replay', trace, '--model-file', fileWith(COUNTER.replace('n < 3', 'n < 4'), 'counter.ts')]),
  ])
  expect(shown!.code).toBe(0)
  expect(shown!.stdout).toMatch(/^X VIOLATED: it stays below three \(always\) \| .*\n(.*\n)+X {2}3 Add {4}n 2->3\n/)
  expect(replayed).toMatchObject({ code: 1, stderr: '' })
  expect(replayed!.stdout).toContain("reproduced: 'it stays below three' is violated after step 3 of 3")
  expect(shrunk!.stdout).toContain("'it stays below three' is violated in 3 of 3 steps")
  expect(changed!.code).toBe(0)
  expect(changed!.stdout).toContain("'it stays below three' holds: the machine has changed")
  const faster = fileWith(COUNTER.replace('n + 1', 'n + 2').replace('n < most', 'n < most - 1'), 'counter.ts')
  await expectRefused(
    ['replay', trace, '--model-file', faster],
    /does not fit the machine counter: expected Add to lead/,
  )
})

test("a machine's lasso reproduces while its cycle closes and never satisfies the property", async () => {
  const cwd = dirname(fileWith(LAZY, 'lazy.ts'))
  const ended = await quickly(['exhaust', 'lazy.ts', '--out', 'out', '--json'], { cwd })
  const [property] = contract<Exhausted>(ended, 'exhaust').properties
  const file = property!.counterexample!.trace!
  const [shown, replayed] = await Promise.all([quickly(['show', file], { cwd }), quickly(['replay', file], { cwd })])
  expect(shown!.stdout).toMatch(/steps \d+ to \d+ repeat forever|it stays in this state forever/)
  expect(replayed!.code).toBe(1)
  expect(replayed!.stdout).toContain('is violated for as long as its cycle is repeated')
  const kept = LAZY.replace('n === 3', 'n >= 0')
  const fixed = await quickly(['replay', file, '--model-file', fileWith(kept, 'lazy.ts')], { cwd })
  expect(fixed.code).toBe(0)
})

const LAZY = COUNTER.replace('import { machineSuite, always }', 'import { machineSuite, eventually }')
  .replace(
    "always('it stays below three', ({ n }) => n < 3)",
    "eventually('three is reached', ({ n }) => n === 3, { fairness: { weak: ['Back'] } })",
  )
  .replace('n: n + 1 } }', 'n: n + 1 }, Back: ({ n }) => n > 0 && { n: n - 1 } }')

test('rejects an unknown field, an unknown property, and faults', async () => {
  await expectRefused(
    ['exhaust', 'specs/two-phase-commit', '--config', '{"rmz":5}'],
    /no field 'rmz' in configs of .*: did you mean rms\?/,
  )
  await expectRefused(['exhaust', 'specs/die-hard', '--property', 'no jug'], /no property 'no jug' of specs\/die-hard/)
  await expectRefused(['exhaust', 'specs/die-hard', '--faults', '{"crash":1}'], /expected no --faults/)
})
