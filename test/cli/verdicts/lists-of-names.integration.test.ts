/** A list of configurations in `refuted`, `expectation` or `only` speaks only of its names. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { catalogue } from '../../../properties/index.js'
import { listOptionsOf } from '../../../properties/kinds/name-lists/index.js'
import { folder, quickly } from '../run.js'

/** The sink counts every message, so the property holds unless more than two are sent. */
function project(options: string, predicate = 'nodes.sink[0].n <= 2'): string {
  const cwd = folder()
  writeFileSync(
    join(cwd, 'model.ts'),
    `import { always, suite, vocabulary } from 'faultline'
import { Record } from 'immutable'
const { role, next, send, protocol } = vocabulary()
const State = Record({ n: 0 })
const additions = (count) => Array.from({ length: count }, (_, id) => send('sink', { type: 'add', id }))
const source = role({ init: ({ config }) => next(State(), ...additions(config.messages)) })
const sink = role({ init: () => State(), receive: { add: (state) => next(state.set('n', state.n + 1)) } })
const counter = protocol({
  name: 'counter', roles: { source, sink }, cluster: () => ({ source: 1, sink: 1 }), workload: () => [],
  configs: { few: { messages: 2 }, many: { messages: 3 } },
})
export const checks = suite(counter, [always('bounded', ({ nodes }) => ${predicate}, ${options})])
`,
  )
  return cwd
}

const LISTS = {
  refuted: "{ refuted: { many: 'too many' } }",
  expectation: "{ expectation: { many: { type: 'violated', because: 'too many' } } }",
  only: "{ only: ['few'] }",
}
const run = (command: string, messages: number, cwd: string) =>
  quickly(`${command} model.ts --config {"messages":${messages}} --workers 1 --no-database`, { cwd })

test.each(Object.entries(LISTS))(
  'a violation that the list in %s does not name is shown and unknown',
  async (option, list) => {
    const { code, stdout } = await run('check --expected --quick', 4, project(list))
    expect(code).toBe(2)
    expect(stdout).toContain('VIOLATED: bounded')
    expect(stdout).toContain(`\`${option}\` lists only named configurations`)
  },
)

test.each(Object.entries(LISTS))('with a list in %s, a property that holds elsewhere passes', async (_, list) => {
  expect(await run('check --expected --quick', 1, project(list))).toMatchObject({ code: 0 })
})

test.each(['check --quick', 'exhaust'])('%s gives the same verdict, with its cause', async (command) => {
  const { code, stdout } = await run(`${command} --json`, 4, project(LISTS.refuted))
  expect(code).toBe(2)
  expect(stdout).toMatch(/"cause": ?"unlisted"/)
})

test.each([
  ["{ refuted: ({ messages }) => (messages > 2 ? 'too many' : undefined) }", 0],
  ["{ refuted: ({ messages }) => (messages === 3 ? 'too many' : undefined) }", 1],
  ["{ expectation: { few: { type: 'holds' } } }", 1],
  ["{ only: ['few'], expectation: () => ({ type: 'holds' }) }", 2],
])('with %s, the violation exits with %i', async (options, code) => {
  expect(await run('check --expected --quick', 4, project(options))).toMatchObject({ code })
})

test.each([
  ['refuted', 1],
  ['only', 2],
] as const)('a predicate that throws outside the list in %s exits with %i', async (option, code) => {
  const cwd = project(LISTS[option], 'nodes.sink[0].n < 4 || nodes.sink[1].n === 0')
  expect(await run('check --expected --quick', 4, cwd)).toMatchObject({ code })
})

test('no shipped property has a list, which its user could not turn into a function', () => {
  const listed = catalogue.flatMap(({ properties }) => properties.filter((each) => listOptionsOf(each).length > 0))
  expect(listed.map(({ name }) => name)).toEqual([])
})
