/** A step property that fails because of how it was written says so. */
import { List, Map, Record, Set } from 'immutable'
import { describe, expect, test } from 'vitest'
import { searchOf } from '../../explore/exhaustive/index.js'
import { type ViewOf, vocabulary } from '../../kernel/index.js'
import { anyValue, each, variables } from '../../kernel/machine/index.js'
import { everyStep, neverDecreases, refines, writtenOnce } from '../../properties/kinds/index.js'
import { erased } from '../protocols/minimal.js'
import { releaseAfterTest } from '../searches/release.js'
import type { Untyped } from './reference.js'

const { role, next, send, protocol } = vocabulary<{
  role: 'source' | 'replica'
  message: { type: 'add'; id: number }
}>()
const Replica = Record({ phase: 'pending', last: 0, chosen: null as number | null, log: List<number>() })

const adding = protocol({
  name: 'adding',
  roles: {
    source: role({ init: () => next(Record({})(), ...[1, 2].map((id) => send('replica', { type: 'add', id }))) }),
    replica: role({
      init: () => Replica(),
      receive: { add: ({ log }, { id }) => next(Replica({ phase: 'done', last: id, chosen: id, log: log.push(id) })) },
    }),
  },
  cluster: () => ({ source: 1, replica: 1 }),
  configs: { only: {} },
  workload: () => [],
})
type View = ViewOf<typeof adding>

function why(property: Untyped): string {
  const search = releaseAfterTest(searchOf(erased(adding), [property]))
  search.run()
  return search.counterexample(property.name, { modelFile: null }).why.join('\n')
}

describe('writtenOnce', () => {
  test.each([
    ['phase', "{ unset: 'pending' }"],
    ['last', '{ unset: 0 }'],
  ] as const)('offers unset if the first write replaces the initial %s', (field, option) => {
    expect(why(everyStep<View>('p', writtenOnce('replica', field)))).toContain(option)
  })

  test('offers it after an explanation of its own too', () => {
    const property = everyStep<View>('p', writtenOnce('replica', 'phase'), { explain: () => 'It changed.' })
    expect(why(property)).toMatch(/^It changed\.\n.*\{ unset: 'pending' \}/)
  })

  test('does not offer it for a value that was written', () => {
    expect(why(everyStep<View>('p', writtenOnce('replica', 'chosen')))).not.toContain('unset')
    expect(why(everyStep<View>('p', writtenOnce('replica', 'last', { unset: 0 })))).not.toContain('unset')
  })
})

test('neverDecreases of a growing array asks for a List', () => {
  const property = everyStep<View>(
    'p',
    neverDecreases('replica', ({ log }) => log.toArray()),
  )
  expect(() => why(property)).toThrow(/got lengths 0 and 1; .* select a List/)
})

describe('a refinement', () => {
  const [Ours, Theirs] = [Record({ id: 0 }, 'Entry'), Record({ id: 0 }, 'Item')]
  const Box = Record({ content: null as unknown })
  type Build = (entry: object) => unknown

  /** The value is null until the first message, unless `isInitial`. */
  function refinement(build: Build, mapped: (id: number) => unknown, isInitial = false): Untyped {
    const { machine, forSome } = variables(() => ({ value: each(['a'], anyValue<unknown>()) }))
    const specification = machine({
      name: 'latest',
      configs: { only: {} },
      init: () => ({ value: () => (isInitial ? build(Theirs({ id: 0 })) : null) }),
      actions: () => ({ Set: forSome([1, 2], (id) => () => ({ value: () => build(Theirs({ id })) })) }),
    })
    return refines(specification, ({ nodes }: View) => {
      const { last } = nodes.replica[0]!
      return { value: () => (last === 0 && !isInitial ? null : mapped(last)) }
    })
  }

  test.each<[string, Build]>([
    ['itself', (entry) => entry],
    ['a List', (entry) => List([entry])],
    ['a Set', (entry) => Set([Box(), entry])],
    ['the values of a Map', (entry) => Map({ k: entry })],
    ['the keys of a Map', (entry) => Map([[entry, 1]])],
    ['a Record', (entry) => Box({ content: List([Set([entry])]) })],
  ])('names the classes of a Record in %s', (_, build) => {
    const mapped = (id: number): unknown => build(Ours({ id }))
    const classes = 'only in class: in value, the mapping and latest use Records of two classes (Entry, Item)'
    expect(why(refinement(build, mapped))).toContain(`from the result of Set(1) ${classes}`)
    expect(why(refinement(build, mapped, true))).toContain(`from an initial state ${classes}`)
  })

  test('does not blame classes if the values differ too', () => {
    const text = why(
      refinement(
        (entry) => entry,
        (id) => Ours({ id: id + 5 }),
      ),
    )
    expect(text).toContain('It allowed Set(1)')
    expect(text).not.toContain('class')
  })
})
