/** Tests `fetch` between a client and an unmodified Hono app. */
import { expect, test } from 'vitest'
import { decodeValue } from '../../simulation/guest/environment/codec.js'
import { describeHttpMessage } from '../../simulation/guest/environment/http-message.js'
import { Sandbox } from '../../simulation/sandbox/sandbox.js'
import { programPath, runMethod } from './sandbox-driver.js'

const sandbox = new Sandbox(programPath('http.mjs'))
const run = (method: string) => runMethod(sandbox, method, ['main', 'bank', 'broken'])

test('a request is one message, described by its method, path and body', () => {
  const { value, requests } = run('json')
  const headers = { 'content-type': 'application/json', 'x-host': 'bank:8080' }
  expect(value).toEqual([201, headers, { charged: 5, by: 'card' }])
  expect(requests).toMatchObject([{ to: 'bank', method: 'fetch', site: expect.stringMatching(/^http.mjs:\d+$/) }])
  expect(describeHttpMessage(decodeValue(requests[0]!.args[0]!))).toBe('POST /charge?by=card {"amount":5}')
})

test.each([
  ['bytes', new Uint8Array([0xff, 0])],
  ['byteOrderMark', new Uint8Array([0xef, 0xbb, 0xbf, 0x61])],
  ['stream', 'streamed'],
  ['notFound', 404],
  ['redirect', ['GET', 'http://bank:8080/method', true, 303]],
  ['context', ['a', 'b']],
])('%s', (method, value) => {
  expect(run(method)).toMatchObject({ value, uncaught: undefined })
})

test.each([
  ['loop', { name: 'TypeError', message: 'fetch failed', cause: { message: 'redirect count exceeded' } }],
  ['broken', { name: 'TypeError', message: 'fetch failed', cause: { message: 'broken' } }],
  ['timeout', { name: 'TimeoutError' }],
])('%s rejects', (method, error) => {
  expect(run(method)).toMatchObject({ error, uncaught: undefined })
})

test('an aborted request is not sent', () => {
  expect(run('aborted')).toMatchObject({ error: 'stop', requests: [] })
})

test('the only method of a router is fetch', () => {
  const start = { kind: 'start', role: 'bank', self: 'bank', nodes: {}, life: 0, config: {}, disk: {} }
  expect(JSON.parse(sandbox.run(sandbox.create(), [JSON.stringify(start)])[0]!).methods).toEqual(['fetch'])
})
