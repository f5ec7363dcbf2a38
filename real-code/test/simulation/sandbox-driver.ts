/** Runs programs in the sandbox on one fixed schedule, and in real Node for comparison. */
import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterAll, onTestFinished } from 'vitest'
import { decodeValue } from '../../simulation/guest/environment/codec.js'
import type { Sandbox } from '../../simulation/sandbox/sandbox.js'
import type { NodeInput, NodeOutput, WireMessage } from '../../simulation/wire.js'

export const programPath = (name: string): string => join(import.meta.dirname, `programs/${name}`)

/** Returns a function that writes files to a new temporary folder, and returns the path of the first. */
export function useProgramFolders(): (files: Record<string, string>) => string {
  const root = mkdtempSync(join(tmpdir(), 'faultline-programs-'))
  afterAll(() => rmSync(root, { recursive: true }))
  return (files) => {
    const folder = mkdtempSync(join(root, 'program-'))
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(folder, name)), { recursive: true })
      writeFileSync(join(folder, name), text)
    }
    return join(folder, Object.keys(files)[0]!)
  }
}

/** An address of the test's own, so that a program reaches nothing else if a refusal ever fails. */
export async function listenOnLoopback(): Promise<{ host: string; port: number }> {
  const host = '127.0.0.1'
  const server = createServer((socket) => socket.destroy()).listen(0, host)
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  return { host, port: (server.address() as AddressInfo).port }
}

export interface MethodOutcome {
  value?: unknown
  error?: unknown
  uncaught?: NodeOutput['uncaught']
  /** The requests that the nodes sent. */
  requests: Extract<WireMessage, { kind: 'request' }>[]
}

/**
 * Starts one node for each role, and invokes a method of the first. Delivers every message before it fires the shortest
 * timer, until nothing is left to do.
 */
export function runMethod(sandbox: Sandbox, method: string, roles = ['main'], life = 0): MethodOutcome {
  const nodes = Object.fromEntries(roles.map((role) => [role, [role]]))
  const instances = new Map(roles.map((role) => [role, sandbox.create()]))
  const timers = new Map<string, NodeOutput['timers']>()
  const outcome: MethodOutcome = { requests: [] }
  const queue = roles.map((self): [string, NodeInput] => [
    self,
    { kind: 'start', role: self, self, nodes, life, config: {}, disk: {} },
  ])
  queue.push([roles[0]!, { kind: 'invoke', id: 1, method, args: [] }])
  for (const [self, input] of queue) {
    const output: NodeOutput = JSON.parse(sandbox.run(instances.get(self)!, [JSON.stringify(input)])[0]!)
    outcome.uncaught ??= output.uncaught
    timers.set(self, output.timers)
    for (const message of output.sends) {
      if (message.kind === 'request') outcome.requests.push(message)
      if (message.kind === 'segment') throw new Error('this driver has no servers')
      queue.push([message.to!, message.kind === 'request' ? { ...message, from: self } : message])
    }
    for (const { result } of output.completions)
      if ('error' in result) outcome.error = decodeValue(result.error)
      else outcome.value = decodeValue(result.value)
    if (input !== queue.at(-1)![1]) continue
    const pending = [...timers].flatMap(([node, list]) => list.map((timer) => ({ node, ...timer })))
    const [next] = pending.sort((a, b) => a.delayMs - b.delayMs)
    if (next !== undefined) queue.push([next.node, { kind: 'timer', id: next.id }])
  }
  return outcome
}

const REFERENCE = `
  const methods = (await import(process.argv[1])).main({})
  const outcomes = {}
  let outcome
  const note = (error) => { outcome.uncaught ??= String(error) }
  process.on('unhandledRejection', note).on('uncaughtException', note)
  for (const [name, method] of Object.entries(methods)) {
    outcome = outcomes[name] = {}
    outcome.value = await new Promise((resolve) => setImmediate(() => resolve(method())))
    await new Promise(setImmediate)
  }
  console.log(JSON.stringify(outcomes))`

/** Runs each method of the role `main` in real Node, with the time zone and locale of the sandbox. */
export function runInNode(file: string): Record<string, { value?: unknown; uncaught?: string }> {
  const args = ['--no-warnings', '--input-type=module', '-e', REFERENCE, pathToFileURL(file).href]
  const env = { TZ: 'UTC', LC_ALL: 'en_US.UTF-8' }
  return JSON.parse(execFileSync(process.execPath, args, { env, encoding: 'utf8' }))
}
