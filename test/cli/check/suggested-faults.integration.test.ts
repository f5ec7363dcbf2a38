/** The faults that a report suggests for a user's model are run before they are printed. */
import { dirname } from 'node:path'
import { expect, test } from 'vitest'
import { faultline, fileWith, quickly } from '../run.js'

/** `guard` runs when a reply arrives. */
const echo = (guard: string): string => `
import { always, assert, suite, vocabulary } from 'faultline'
import { Record } from 'immutable'
const { role, next, send, complete, protocol } = vocabulary()
const Proxy = Record({ op: null })
const proxy = role({
  init: () => Proxy(),
  durable: ['op'],
  invoke: { read: (_, { id }) => next(Proxy({ op: id }), send('server', { type: 'ping' })) },
  receive: { pong: (state) => { ${guard}; return next(Proxy(), complete(state.op, 1)) } },
})
const server = role({ init: () => Record({})(), receive: { ping: (state) => next(state, send('proxy', { type: 'pong' })) } })
const echo = protocol({ name: 'echo', roles: { proxy, server }, cluster: () => ({ proxy: 1, server: 1 }), configs: { only: {} }, workload: () => [[{ f: 'read' }]] })
export const checks = suite(echo, [always('known', ({ nodes }) => nodes.proxy[0].op !== 'other')])
`

async function uncheckedLines(verb: string, guard: string, run: typeof quickly = quickly) {
  const cwd = dirname(fileWith(echo(guard), 'echo.mjs'))
  const { stdout, code } = await run(`${verb} echo.mjs --workers 1`, { cwd })
  expect(code).toBe(0)
  return { cwd, lines: /Not checked (.*) Next (.*) ✓ Passed/.exec(stdout.replace(/\s+/g, ' '))!.slice(1) }
}

test.each(['check', 'exhaust'])('%s suggests only the faults that the handlers survive', async (verb) => {
  const { cwd, lines } = await uncheckedLines(verb, '')
  const faults = '{"crash":1,"restart":1,"loss":1,"partition":1,"heal":1}'
  expect(lines).toEqual([
    'crashes, lost messages and partitions; duplicated messages, which the model does not handle: they end in an error in echo: proxy.receive.pong; progress (no property judges it)',
    `with faults: faultline check echo.mjs/checks --config only --faults '${faults}'`,
  ])
  expect((await quickly(`check echo.mjs/checks --config only --faults ${faults}`, { cwd })).code).toBe(0)
})

test.each([
  ['the handlers survive them', 'if (state.op === null) return next(state)', quickly],
  ['one fails an assertion, which is a violation', 'assert(state.op !== null)', quickly],
  ['their trial does not end', 'while (state.op === null);', faultline],
])('suggests all faults if %s', async (_, guard, run) => {
  const { lines } = await uncheckedLines('check', guard, run)
  expect(lines).toEqual([
    expect.stringMatching(/crashes, lost messages, duplicated messages and partitions/),
    expect.stringMatching(/^with faults: .*"duplication":1/),
  ])
})

test('faults that the model excludes are listed as not checked, but not suggested', async () => {
  const { stdout } = await quickly('check multi-leader --config all-to-all-broken --runs 20 --workers 1')
  expect(stdout).toContain('lost messages, duplicated messages and partitions')
  expect(stdout).toContain(
    `with faults: faultline check multi-leader --config all-to-all-broken --faults '{"partition":1,"heal":1}'\n`,
  )
})

test.each([
  ['check quorum-store --config write-all --runs 20', 'write-all'],
  ['exhaust quorum-store --config write-all', 'write-all'],
])('%s keeps its design, although another configuration has the faults', async (command, config) => {
  const { stdout } = await quickly(`${command} --workers 1`)
  expect(stdout).toContain('readQuorum=1, writeQuorum=3')
  expect(stdout).toContain(`with faults: faultline check quorum-store --config ${config} --faults '{"crash":1,`)
})
