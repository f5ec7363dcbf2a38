/** The simulated socket with real drivers. The tests play the server's part by hand. */
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { EMPTY_INBOX, resequence } from '../../simulation/nodes/segments.js'
import { Sandbox } from '../../simulation/sandbox/sandbox.js'
import type { NodeOutput, WireSegment } from '../../simulation/wire.js'

const sandbox = new Sandbox(join(import.meta.dirname, 'programs/sockets.mjs'))
const servers = { db: { protocol: 'postgres', version: '15.8' }, cache: { protocol: 'redis', version: '7.0.15' } }

function startNode(role: string, config = {}, fields = {}) {
  const instance = sandbox.create()
  const step = (input: object): NodeOutput => JSON.parse(sandbox.run(instance, [JSON.stringify(input)])[0]!)
  const nodes = { [role]: [role], db: ['db'], cache: ['cache'] }
  const started = step({ kind: 'start', role, self: role, nodes, life: 0, config, disk: {}, servers, ...fields })
  return {
    started,
    step,
    invoke: (method: string, more = {}) => step({ kind: 'invoke', id: 0, method, args: [], ...more }),
    reply: (bytes: string, more = {}) => step({ kind: 'data', connection: '0.1', bytes, answers: 1, ...more }),
  }
}

const segmentsOf = ({ sends }: NodeOutput) => sends as WireSegment[]
const EMPTY_RESULT = 'C\0\0\0\x0dSELECT 0\0Z\0\0\0\x05I'

describe('pg', () => {
  test('connects and sends its first statement in one step, and its idle timer is dormant', () => {
    const node = startNode('pool')
    expect(segmentsOf(node.invoke('run'))).toMatchObject([
      { to: 'db', sequence: 0, opening: expect.stringContaining('user\0ann'), requests: ['Q\0\0\0\x0dselect 1\0'] },
    ])
    expect(node.reply(EMPTY_RESULT)).toMatchObject({
      completions: [{ result: { value: 0 } }],
      timers: [],
      dormantOwners: ['pg-pool'],
    })
  })

  test('driverTimers opens the connection in a later step, and lets the idle timer close it', () => {
    const node = startNode('pool', {}, { driverTimers: true })
    const opening = node.invoke('run')
    expect(opening).toMatchObject({ sends: [], timers: [{ kind: 'pooled' }] })
    expect(segmentsOf(node.step({ kind: 'timer', id: opening.timers[0]!.id }))).toMatchObject([{ sequence: 0 }])
    const [timer] = node.reply(EMPTY_RESULT).timers
    const closed = node.step({ kind: 'timer', id: timer!.id })
    expect(segmentsOf(closed)).toMatchObject([{ sequence: 1, requests: [], isLast: true }])
    expect(closed.connections).toBeUndefined()
  })

  test('a timeout wakes when nothing else can end the operation', () => {
    const node = startNode('pool', { max: 1, connectionTimeoutMillis: 5000 })
    expect(node.invoke('exhaust').timers).toMatchObject([{ delayMs: 5000 }])
  })

  test('a query timeout may fire while its reply is awaited', () => {
    const node = startNode('pool', { query_timeout: 5000 })
    const { timers } = node.invoke('run')
    expect(timers).toMatchObject([{ delayMs: 5000 }])
    expect(JSON.stringify(node.step({ kind: 'timer', id: timers[0]!.id }).completions)).toContain('Query read timeout')
  })

  test.each([{ host: 'localhost' }, { host: '127.0.0.1' }, { ssl: true }])('%j reaches the server', (config) => {
    const node = startNode('pool', config)
    expect(segmentsOf(node.invoke('run'))).toMatchObject([{ to: 'db', requests: ['Q\0\0\0\x0dselect 1\0'] }])
    expect(node.reply(EMPTY_RESULT).completions).toMatchObject([{ result: { value: 0 } }])
  })

  test('localhost is refused if it could mean two servers', () => {
    const node = startNode('pool', { host: 'localhost' }, { servers: { db: servers.db, cache: servers.db } })
    expect(() => node.invoke('run')).toThrow('connects to localhost:5432, which is not a server')
  })

  test('CREATE DATABASE takes no step, except in a transaction, where the server sees it', () => {
    const node = startNode('statements', { statements: ['create database shop', 'begin', 'CREATE DATABASE shop;'] })
    expect(segmentsOf(node.invoke('run'))).toMatchObject([{ requests: [expect.stringContaining('begin')] }])
    expect([...sandbox.absences].join()).toContain('CREATE DATABASE succeeds and does nothing')
    const inTransaction = node.reply('C\0\0\0\x0aBEGIN\0Z\0\0\0\x05T')
    expect(segmentsOf(inTransaction)).toMatchObject([{ requests: [expect.stringContaining('CREATE DATABASE')] }])
  })

  test('a broken or refused connection rejects the statement', () => {
    const codeOf = ({ completions }: NodeOutput) => JSON.stringify(completions[0]!.result)
    const node = startNode('pool')
    node.invoke('run')
    expect(codeOf(node.step({ kind: 'reset', connection: '0.1' }))).toContain('ECONNRESET')
    expect(codeOf(node.invoke('run', { refusesConnection: true }))).toContain('ECONNREFUSED')
  })

  test.each([
    [{ host: 'replica.invalid' }, /connects to replica.invalid:5432, which is not a server.*settings to db;/],
    [{ host: 'localhost', port: 1 }, /connects to localhost:1, which is not a server.*settings to db or cache/],
    [{ host: 'cache' }, /cache is a Redis server/],
  ])('%j is refused', (config, message) => {
    expect(() => startNode('pool', config).invoke('run')).toThrow(message)
  })
})

describe.each(['ioredis', 'nodeRedis'])('%s', (role) => {
  test('connects without a step, sends a transaction as one request, and receives pushes', () => {
    const node = startNode(role)
    expect(node.started).toMatchObject({ sends: [], timers: [], connections: [{ to: 'cache', isUsed: false }] })
    const segments = segmentsOf(node.invoke('transact'))
    expect(segments.map(({ requests }) => requests.length)).toEqual([1])
    expect(segments[0]!.opening).not.toContain('secret')
    const done = node.reply('+OK\r\n+QUEUED\r\n*1\r\n:1\r\n')
    expect(done).toMatchObject({ completions: [{}], timers: [] })
    node.invoke('subscribe')
    const type = role === 'ioredis' ? '*' : '>'
    expect(node.reply(`${type}3\r\n$9\r\nsubscribe\r\n$1\r\nc\r\n:1\r\n`).completions).toHaveLength(1)
    const pushed = node.reply(`${type}3\r\n$7\r\nmessage\r\n$1\r\nc\r\n$2\r\nhi\r\n`, { answers: 0 })
    expect(pushed.show).toEqual({ heard: 'hi' })
  })

  test('connects with TLS to localhost', () => {
    const node = startNode(role, { url: 'rediss://localhost' })
    expect(segmentsOf(node.invoke('transact'))).toMatchObject([{ to: 'cache' }])
  })

  test('reconnects after a timer', () => {
    const node = startNode(role)
    const broken = node.step({ kind: 'reset', connection: '0.1' })
    const after = broken.connections ? broken : node.step({ kind: 'timer', id: broken.timers[0]!.id })
    expect(after.connections).toMatchObject([{ id: '0.2' }])
  })
})

test('the command timeout of ioredis may fire while its reply is awaited', () => {
  const node = startNode('ioredis', { commandTimeout: 2000 })
  expect(node.invoke('subscribe').timers).toMatchObject([{ delayMs: 2000 }])
  expect(node.reply('*3\r\n$9\r\nsubscribe\r\n$1\r\nc\r\n:1\r\n').timers).toEqual([])
})

test('segments are processed in order, and once', () => {
  let inbox = EMPTY_INBOX
  const processed = [2, 0, 2, 0, 1, 3].map(($sequence) => {
    const result = resequence(inbox, { $connection: '0.1', $sequence })
    inbox = result.inbox
    return result.ready.map((segment) => segment.$sequence)
  })
  expect(processed).toEqual([[], [0], [], [], [1, 2], [3]])
})
