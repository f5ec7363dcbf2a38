/** Private servers on loopback for the confirmations, which use nothing of Faultline. They end with the script. */
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, mkdtempSync, rmSync } from 'node:fs'
import net from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'

export const host = '127.0.0.1'
const NOBODY = { uid: 65534, gid: 65534 }

/** Prints the result as JSON, and ends the script, whatever the library has left open. */
export function finish(result) {
  process.stdout.write(JSON.stringify(result), () => process.exit())
}

export async function until(condition) {
  while (!(await condition())) await sleep(50)
}

async function freePort() {
  const server = net.createServer().listen(0, host)
  await once(server, 'listening')
  const { port } = server.address()
  await new Promise((resolve) => server.close(resolve))
  return port
}

// A test that gives up sends this signal, which would otherwise skip the handlers that stop the servers.
process.on('SIGTERM', () => process.exit(1))

export async function startRedis() {
  const port = await freePort()
  const server = spawn('redis-server', ['--bind', host, '--port', port, '--save', ''])
  process.on('exit', () => server.kill())
  for await (const text of server.stdout.iterator({ destroyOnReturn: false }))
    if (/Ready to accept/.test(text)) return port
  throw new Error('Redis did not start')
}

/** `POSTGRES_BIN` is the folder of the server's programs, if they are not on the path. */
export async function startPostgres() {
  const [port, folder] = [await freePort(), mkdtempSync(join(tmpdir(), 'confirmation-'))]
  chmodSync(folder, 0o777)
  const options = { ...(process.getuid() === 0 && NOBODY), cwd: folder, stdio: 'ignore' }
  const run = (program, ...args) => execFileSync(join(process.env.POSTGRES_BIN ?? '', program), args, options)
  run('initdb', '-D', 'data', '-U', 'app', '-A', 'trust', '--no-sync')
  run('pg_ctl', '-D', 'data', '-w', '-l', 'log', '-o', `-h ${host} -p ${port} -k ${folder} -F`, 'start')
  process.on('exit', () => {
    run('pg_ctl', '-D', 'data', '-m', 'immediate', 'stop')
    rmSync(folder, { recursive: true })
  })
  return port
}

export const postgresUrl = (port) => `postgres://app@${host}:${port}/postgres`

/**
 * A slow network in front of the server at `target`. `hold` delays the next request that matches, and all that follow it
 * on its connection. It resolves with the function that lets them go on.
 */
export async function slowLink(target) {
  let waiting
  const proxy = net.createServer((client) => {
    const server = net.connect(target, host)
    server.pipe(client)
    for (const socket of [client, server]) socket.on('error', () => {})
    client.on('data', (bytes) => {
      if (!waiting?.pattern.test(bytes)) return void server.write(bytes)
      client.pause()
      waiting.resolve(() => {
        server.write(bytes)
        client.resume()
      })
      waiting = undefined
    })
  })
  await once(proxy.listen(0, host), 'listening')
  const hold = (pattern) =>
    new Promise((resolve) => {
      waiting = { pattern, resolve }
    })
  return { port: proxy.address().port, hold }
}
