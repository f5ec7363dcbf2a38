/**
 * Records a log of etcd's raft: three nodes of the adapter in `examples/implementation/etcd/`, on a seeded network that loses, repeats
 * and reorders messages, with elections and restarts. No model takes part.
 */
import { spawn } from 'node:child_process'
import { createInterface } from 'node:readline'
import { pick, randomFrom } from '../generate.js'

const SERVERS = ['server1', 'server2', 'server3']

interface Envelope {
  readonly from: string
  readonly to: string
  readonly message: { readonly data: string }
}

interface Status {
  readonly role: string
  readonly log: readonly { readonly term: number }[]
}

/** Returns one record for each event of a node, followed by one for each message that it sends. */
export async function recordEtcd(adapter: string, seed: string, events: number): Promise<object[]> {
  const child = spawn(adapter, { stdio: ['pipe', 'pipe', 'inherit'] })
  const replies = createInterface({ input: child.stdout })[Symbol.asyncIterator]()
  const [records, inFlight]: [object[], Envelope[]] = [[], []]
  const [disks, roles] = [new Map<string, unknown>(), new Map<string, string>()]
  const shown = ({ data: _, ...message }: Envelope['message']) => message

  async function step(node: string, event: object, record: object): Promise<void> {
    child.stdin.write(`${JSON.stringify({ node, ...event })}\n`)
    const { state, sent = [], disk, exception } = JSON.parse((await replies.next()).value!)
    if (exception !== undefined) throw new Error(exception)
    const { log, votes: _, ...status } = state as Status & { votes: unknown }
    if (disk !== undefined) disks.set(node, disk)
    roles.set(node, status.role)
    records.push({ node, ...record, ...status, terms: log.map(({ term }) => term) })
    for (const { to, message } of sent as Envelope[]) {
      inFlight.push({ from: node, to, message })
      records.push({ node, event: 'send', to, message: shown(message) })
    }
  }

  const start = (node: string, event: string) =>
    step(node, { type: 'init', version: 1, nodes: { server: SERVERS }, disk: disks.get(node) }, { event })
  const random = randomFrom(seed)
  try {
    for (const node of SERVERS) await start(node, 'start')
    for (let i = 0; i < events; i++) {
      const [node, chance] = [pick(random, SERVERS), random()]
      const leader = pick(
        random,
        SERVERS.filter((each) => roles.get(each) === 'leader'),
      )
      if (chance < 0.02) await start(node, 'restart')
      else if (roles.get(node) !== 'leader' && chance < (leader === undefined && inFlight.length === 0 ? 1 : 0.05))
        await step(node, { type: 'timeout', timer: 'election' }, { event: 'campaign' })
      else if (leader !== undefined && chance < 0.14) {
        const operation = { id: `w${i}`, f: 'write', value: i }
        await step(leader, { type: 'invoke', operation }, { event: 'propose', operation })
      } else if (leader !== undefined && (chance < 0.18 || inFlight.length === 0))
        await step(leader, { type: 'timeout', timer: 'heartbeat' }, { event: 'tick' })
      else if (inFlight.length > 0) {
        const [at, fate] = [Math.floor(random() * Math.min(3, inFlight.length)), random()]
        const { from, to, message } = inFlight[at]!
        if (fate < 0.95) inFlight.splice(at, 1)
        if (fate > 0.05)
          await step(to, { type: 'receive', message }, { event: 'receive', from, message: shown(message) })
      }
    }
  } finally {
    child.stdin.end()
  }
  return records
}
