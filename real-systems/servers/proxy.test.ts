import { once } from 'node:events'
import { type AddressInfo, connect, createServer } from 'node:net'
import { expect, onTestFinished, test, vi } from 'vitest'
import { LOOPBACK, type ProxyOptions, TcpProxy } from './proxy.js'

const eventually = (assertion: () => void): Promise<void> => vi.waitFor(assertion, { timeout: 60_000, interval: 5 })

/** An echo server behind a proxy. */
async function startEcho(options?: ProxyOptions) {
  const seen = { text: '' }
  const server = createServer((socket) => {
    socket.on('error', () => {}).on('data', (chunk) => (seen.text += chunk))
    socket.pipe(socket)
  }).listen(0, LOOPBACK)
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  const proxy = await TcpProxy.start(port, options)
  onTestFinished(async () => {
    await proxy.close()
    server.close()
  })
  const open = (to = proxy.port) => {
    const socket = connect(to, LOOPBACK).on('error', () => {})
    const client = { socket, text: '' }
    socket.on('data', (chunk) => (client.text += chunk))
    onTestFinished(() => void socket.destroy())
    return client
  }
  /** Round trips that bypass the proxy, during which it would have forwarded anything pending. */
  const settle = async (): Promise<void> => {
    const { socket } = open(port)
    for (let round = 0; round < 10; round++) {
      socket.write('.')
      await once(socket, 'data')
    }
  }
  return { server, proxy, seen, open, settle }
}

test('forwards more than the socket buffers hold, and the end of the stream', async () => {
  const { open } = await startEcho()
  const client = open()
  const text = 'abcdefg'.repeat(1_000_000)
  await once(client.socket.end(text), 'close')
  expect(client.text === text).toBe(true)
})

test('a partition holds back old and new connections until it heals', async () => {
  const { proxy, seen, open, settle } = await startEcho()
  const old = open()
  old.socket.write('a')
  await eventually(() => expect(old.text).toBe('a'))
  proxy.partition()
  const young = open()
  old.socket.write('b')
  young.socket.write('c')
  await settle()
  expect(seen.text).not.toMatch(/[bc]/)
  proxy.heal()
  await eventually(() => expect([old.text, young.text]).toEqual(['ab', 'c']))
})

test('a partition by sender cuts only that sender, even if its name arrives in two chunks', async () => {
  const { proxy, seen, open, settle } = await startEcho({ identify: (sent) => /from (n\d)/.exec(sent)?.[1] })
  proxy.partition(['n1'])
  const [first, second] = [open(), open()]
  first.socket.write('from n')
  await eventually(() => expect(first.text).toBe('from n'))
  first.socket.write('1 secret')
  second.socket.write('from n2')
  await eventually(() => expect(second.text).toBe('from n2'))
  await settle()
  expect(seen.text).not.toContain('secret')
  proxy.heal()
  await eventually(() => expect(first.text).toBe('from n1 secret'))
})

test.each(['close', 'hang'] as const)('drops one reply after the server has seen the request: %s', async (mode) => {
  const { proxy, seen, open, settle } = await startEcho()
  const dropped = proxy.dropReplyTo((request) => request.includes('COMMIT'), mode)
  const client = open()
  client.socket.write('BEGIN')
  await eventually(() => expect(client.text).toBe('BEGIN'))
  client.socket.write('COMMIT')
  await dropped
  expect(seen.text).toBe('BEGINCOMMIT')
  await settle()
  await eventually(() => expect(client.socket.destroyed).toBe(mode === 'close'))
  expect(client.text).toBe('BEGIN')
  const next = open()
  next.socket.write('COMMIT')
  await eventually(() => expect(next.text).toBe('COMMIT'))
})

test('closes the client if the target is down', async () => {
  const { server, open } = await startEcho()
  await once(server.close(), 'close')
  const { socket } = open()
  await eventually(() => expect(socket.destroyed).toBe(true))
})
