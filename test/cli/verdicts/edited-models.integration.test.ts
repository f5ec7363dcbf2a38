/**
 * Saved failures survive edits, and obey one law: `.faultline/` adds only violations that the current model has. The
 * reference is a check without that folder, which searches these small models to the end.
 */
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { targetOf } from '../contract.js'
import { filesIn, folder, quickly } from '../run.js'

/** Its counterexamples shrink to one backup, and to a workload without the first client. */
const STORE = `
import { always, eventuallyAlways, finallyHolds, suite, vocabulary } from 'faultline'
import { Record } from 'immutable'
const { role, next, send, complete, protocol } = vocabulary()
const Store = Record({ value: 0, isStale: false })
const install = (state, { value }) => next(Store({ value, isStale: value < state.value }))
const primary = role({
  init: () => Store(),
  invoke: {
    read: (state, { id }) => next(state, complete(id, 0)),
    bump: (state, { id }, { nodes }) => {
      const value = state.value + 1
      return next(Store({ value }), complete(id), ...nodes.backup.map((to) => send(to, { type: 'copy', value })))
    },
  },
})
const backup = role({ init: () => Store(), receive: { copy: install } })
const store = protocol({
  name: 'store',
  roles: { primary, backup },
  cluster: ({ size }) => ({ primary: 1, backup: size }),
  configs: { only: { size: 2 } },
  network: { order: 'unordered' },
  workload: () => [[{ f: 'read' }], [{ f: 'bump' }, { f: 'bump' }]],
  simpler: { operations: 'optional', configs: ({ size }) => (size > 1 ? [{ size: 1 }] : []) },
})
const agree = ({ nodes }) => nodes.backup.every(({ value }) => value === nodes.primary[0].value)
export const checks = suite(store, [
  always('monotonic', ({ nodes }) => nodes.backup.every(({ isStale }) => !isStale)),
  finallyHolds('converges', agree),
  eventuallyAlways('stays equal', agree),
])
`

const DIAL = `
import { oneOf, range, variables } from 'faultline/machine'
import { always, eventually, machineSuite } from 'faultline/properties'
const { machine } = variables(() => ({ code: oneOf(...range(0, 255)) }))
const dial = machine({
  name: 'dial',
  configs: { only: {} },
  init: () => [{ code: 1 }, { code: 2 }],
  actions: () => ({ turn: ({ code }) => (code < 100 ? [1, 2, 3, 4].map((digit) => ({ code: code * 10 + digit })) : []) }),
})
export const checks = machineSuite(dial, [
  always('stays locked', ({ code }) => code !== 243),
  eventually('ends elsewhere', ({ code }) => code > 99 && code !== 232, { fairness: { weak: ['turn'] } }),
])
`

type Edit = Readonly<Record<string, string>>
type Files = Readonly<Record<string, string>>

/** Too little to find any of the violations. */
const NO_SEARCH = '--runs 1 --depth 1 --states 0 --guided 0'

function edited(source: string, edit: Edit): string {
  return Object.entries(edit).reduce((text, [from, to]) => {
    expect(text).toContain(from)
    return text.replaceAll(from, to)
  }, source)
}

async function check(source: string, files: Files = {}, options = '--runs 200') {
  const cwd = folder()
  for (const [name, text] of Object.entries({ ...files, 'model.mjs': source })) {
    mkdirSync(dirname(join(cwd, name)), { recursive: true })
    writeFileSync(join(cwd, name), text)
  }
  const ended = await quickly(`check model.mjs --config only --workers 1 --json ${options}`, { cwd })
  expect(ended.code, ended.stderr).toBeLessThan(3)
  const { properties, saved = [] } = targetOf(ended)
  return {
    code: ended.code,
    violated: properties.filter(({ verdict }) => verdict === 'invalid').map(({ name }) => name),
    statuses: saved.map(({ status }) => status),
    files: Object.fromEntries(Object.entries(filesIn(cwd)).filter(([name]) => name.startsWith('.faultline'))),
  }
}

const FIFO = { unordered: 'fifo' }

const MODELS: readonly {
  name: string
  source: string
  count: number
  harmless: Record<string, Edit>
  fixes: Record<string, Edit>
}[] = [
  {
    name: 'a protocol',
    source: STORE,
    count: 3,
    harmless: {
      'no edit': {},
      'a new field of a message': { "'copy', value": "'copy', value, age: 9 - value" },
      'other values': { 'state.value + 1': 'state.value + 2' },
      'a renamed message': { copy: 'replicate' },
      'a renamed role': { backup: 'standby' },
      'a renamed field of the configuration': { size: 'copies' },
      'a new step before the bug': {
        '{ copy: install }':
          "{ apply: install, copy: (state, { value }, { self }) => next(state, send(self, { type: 'apply', value })) }",
      },
      'another node': { 'size: 2': 'size: 3' },
      'another client': { '() => [[': "() => [[{ f: 'read' }], [" },
    },
    fixes: {
      'a fix of the network': FIFO,
      'a fix of a handler': {
        '=> next(Store({ value, isStale': '=> next(value < state.value ? state : Store({ value, isStale',
      },
      'a fix of the workload': { "{ f: 'bump' }, ": '' },
      'a fix and a renamed field of the configuration': { ...FIFO, size: 'copies' },
      'a fix and a renamed operation': { ...FIFO, bump: 'increment' },
    },
  },
  {
    name: 'a machine',
    source: DIAL,
    count: 2,
    harmless: {
      'a new variable': {
        'oneOf(...range(0, 255))': 'oneOf(...range(0, 255)), spare: oneOf(0, 1)',
        '{ code: 1 }, { code: 2 }': '{ code: 1, spare: 0 }, { code: 2, spare: 0 }',
      },
      'other outcomes': { '[1, 2, 3, 4]': '[5, 4, 3, 2, 0]' },
      'a renamed action': { turn: 'spin' },
    },
    fixes: { 'a fix of an action': { '3, 4]': '4]' }, 'a fix of the initial states': { ', { code: 2 }': '' } },
  },
]

describe.each(MODELS)('$name', ({ source, count, harmless, fixes }) => {
  let first: ReturnType<typeof check> | undefined
  const savedFiles = async (): Promise<Files> => {
    first ??= check(source)
    return (await first).files
  }

  test.each(Object.entries(harmless))('fails again after %s', async (_, edit) => {
    const again = await check(edited(source, edit), await savedFiles(), NO_SEARCH)
    expect(again.statuses).toEqual(Array(count).fill('fails'))
    expect(again.violated).toEqual((await check(edited(source, edit))).violated)
  })

  test.each(Object.entries(fixes))('passes after %s', async (_, edit) => {
    expect((await check(edited(source, edit))).code).toBe(0)
    const again = await check(edited(source, edit), await savedFiles())
    expect(again.code).toBe(0)
    expect(again.statuses).toHaveLength(count)
  })
})

test('a file whose steps cannot be followed is kept until its property is proved, and then set aside', async () => {
  const only = '--property monotonic --runs 200'
  const { files } = await check(STORE, {}, only)
  const silent = edited(STORE, { 'nodes.backup.map(': 'nodes.backup.filter(() => value === 2).map(' })
  expect(await check(silent, files, `${only} --states 0`)).toMatchObject({ statuses: ['kept'], files })
  const proved = await check(silent, files, only)
  expect(proved.statuses).toEqual(['mended'])
  expect(Object.keys(proved.files)).toEqual([expect.stringContaining('set-aside')])
})

test('a run that passes is no fix if the check finds the violation again, or does not decide', async () => {
  const { files } = await check(DIAL)
  const moved = edited(DIAL, { 243: '144', 232: '255' })
  expect(await check(moved, files)).toMatchObject({ violated: ['stays locked'], statuses: ['mended', 'kept'] })
  // Without a search, the liveness property is unknown.
  expect((await check(moved, files, NO_SEARCH)).statuses[0]).toBe('kept')
})

test('the unshrunk run is stored if the trace does not lead back to the workload, and may be damaged', async () => {
  const source = edited(STORE, { "[[{ f: 'read' }], [": "[[{ f: 'read' }, " })
  const only = '--property monotonic'
  const { files } = await check(source, {}, `${only} --runs 200`)
  const extended = edited(source, { "'copy', value": "'copy', value, epoch: 1" })
  expect((await check(extended, files, `${only} ${NO_SEARCH}`)).statuses).toEqual(['fails'])
  const name = Object.keys(files).find((each) => each.includes('witnesses'))!
  const damaged = { ...files, [name]: files[name]!.replaceAll('scheduled', 'other') }
  expect(await check(extended, damaged, `${only} ${NO_SEARCH}`)).toMatchObject({ violated: [], statuses: ['kept'] })
})

test('a saved run that never finishes fails again', async () => {
  const source = edited(STORE, {
    '{ copy: install }': "{ copy: (state, { value }, { self }) => next(state, send(self, { type: 'copy', value })) }",
  })
  const { files } = await check(source, {}, '--property converges --runs 20')
  const extended = edited(source, { "'copy', value": "'copy', value, epoch: 1" })
  expect((await check(extended, files, `--property converges ${NO_SEARCH}`)).statuses).toEqual(['fails'])
})
