/** etcd 3.4 and later, through its JSON gateway. Levels: the page "etcd API guarantees". */
import * as http from 'node:http'
import * as https from 'node:https'
import type { Value } from '../../../kernel/base/index.js'
import type { AdapterContext, AdapterOperation, ListStep, OperationOutcome } from '../adapter.js'
import { describeThrown } from '../calls.js'
import {
  type DatabaseKind,
  type DatabaseSettings,
  errorCodeOf,
  notPromisedNote,
  type ServerConnection,
  setWorkloadError,
} from './database.js'
import type { ServerAddress } from './url.js'

interface KeyValue {
  readonly key: string
  readonly value?: string
  readonly mod_revision: string
}

/** The gateway omits fields that are empty or false. */
interface GatewayReply {
  readonly header?: object
  readonly kvs?: readonly KeyValue[]
  readonly succeeded?: boolean
  readonly responses?: readonly { readonly response_range?: GatewayReply }[]
  readonly token?: string
  readonly message?: string
}

type Post = (path: string, body: object) => Promise<GatewayReply>

const encode = (text: string | number): string => Buffer.from(String(text)).toString('base64')
const decode = (base64 = ''): string => Buffer.from(base64, 'base64').toString()
/** The range of all keys below `path/`. `0` is the character after `/`. */
const below = (path: string) => ({ key: encode(`${path}/`), range_end: encode(`${path}0`) })
const ok = (value: Value = null): OperationOutcome => ({ type: 'ok', value })

export const etcdKind: DatabaseKind = {
  name: 'etcd',
  defaultPort: 2379,
  parameters: [],
  levels: ['linearizable', 'serializable'],
  defaultLevel: 'linearizable',
  passwordVariable: 'ETCDCTL_PASSWORD',
  isSymmetric: true,
  guarantee(workload, { level }) {
    const stale = "etcd's serializable reads are answered by one member without a quorum and may be stale"
    if (workload === 'list-append')
      return level === 'serializable' ? { check: 'serializable', notes: [stale] } : { check: 'strict-serializable' }
    if (workload === 'set' && level === 'serializable') throw setWorkloadError('--isolation serializable')
    return level === 'serializable' && workload !== 'bank' ? { notes: [notPromisedNote(stale)] } : {}
  },
  storage: (namespace) => ({ location: `the keys ${namespace}/*`, removal: `run etcdctl del --prefix ${namespace}/` }),
  isLoginError: (error) => /authentication|user name is empty|permission denied/.test(describeThrown(error)),
  connector: (settings) => ({ connect: (address, context) => connect(settings, address, context) }),
}

/** Uses `node:http` rather than `fetch`, which follows redirects and shares its connections among clients. */
async function connect(
  { url, level }: DatabaseSettings,
  address: ServerAddress,
  context: AdapterContext,
): Promise<ServerConnection> {
  const transport = url.scheme === 'etcds' ? https : http
  const agent = new transport.Agent({ keepAlive: true, maxSockets: 1 })
  const headers: Record<string, string> = {}
  let isClosed = false
  const post: Post = (path, body) =>
    new Promise((resolve, reject) => {
      if (isClosed) throw new Error('the connection is closed')
      const request = transport.request({ ...address, agent, headers, method: 'POST', path: `/v3/${path}` })
      request.on('error', reject).on('response', (response) => readReply(response).then(resolve, reject))
      request.end(JSON.stringify(body))
    })
  const close = (): void => {
    isClosed = true
    agent.destroy()
  }
  const store = new EtcdStore(post, context, level === 'serializable')
  const timer = setTimeout(close, context.timeoutMs)
  try {
    if (url.user !== undefined)
      headers.authorization = (await post('auth/authenticate', { name: url.user, password: url.password })).token ?? ''
    await store.isCreated()
  } catch (error) {
    close()
    throw error
  } finally {
    clearTimeout(timer)
  }
  return {
    isPrimary: async () => true,
    create: () => store.create(),
    isCreated: () => store.isCreated(),
    remove: async () => void (await post('kv/deleterange', below(context.namespace))),
    // Even "request timed out" and "leader changed" leave a proposal that may still commit.
    execute: (operation) =>
      store
        .execute(operation)
        .catch((error: unknown) =>
          errorCodeOf(error) === 'ECONNREFUSED' ? { type: 'fail', error, reconnect: true } : { type: 'info', error },
        ),
    close,
  }
}

async function readReply(response: http.IncomingMessage): Promise<GatewayReply> {
  let text = ''
  for await (const chunk of response.setEncoding('utf8')) text += chunk
  let reply: GatewayReply | undefined
  try {
    reply = JSON.parse(text) as GatewayReply
  } catch {}
  if (response.statusCode === 200 && reply?.header !== undefined) return reply
  throw new Error(reply?.message ?? `expected a reply of etcd's JSON gateway, got HTTP status ${response.statusCode}`)
}

class EtcdStore {
  constructor(
    private readonly post: Post,
    private readonly context: AdapterContext,
    private readonly readsLocally: boolean,
  ) {}

  async create(): Promise<void> {
    const accounts = Object.entries(this.context.balances).map(([account, balance]) =>
      this.#put(`balances/${account}`, balance),
    )
    await this.post('kv/txn', { success: [...accounts, this.#put('created', 1)] })
  }

  async isCreated(): Promise<boolean> {
    return (await this.post('kv/range', { key: this.#key('created'), serializable: true })).kvs !== undefined
  }

  async execute(operation: AdapterOperation): Promise<OperationOutcome> {
    const { namespace } = this.context
    const serializable = this.readsLocally && !operation.final
    const range = async (keys: object) => (await this.post('kv/range', { ...keys, serializable })).kvs ?? []
    switch (operation.f) {
      case 'read':
        return ok((await range({ key: this.#key(operation.key) })).map(({ value }) => Number(decode(value)))[0])
      case 'read-set':
        return ok((await range(below(`${namespace}/${operation.key}`))).map(({ value }) => Number(decode(value))))
      case 'read-balances': {
        const accounts = await range(below(`${namespace}/balances`))
        return ok(
          Object.fromEntries(accounts.map(({ key, value }) => [decode(key).split('/').pop(), Number(decode(value))])),
        )
      }
      case 'write':
      case 'add': {
        const path = operation.f === 'add' ? `${operation.key}/${operation.value}` : operation.key
        await this.post('kv/put', this.#put(path, operation.value).request_put)
        return ok()
      }
      case 'cas': {
        const [expected, next] = operation.value
        const compare = [{ key: this.#key(operation.key), target: 'VALUE', result: 'EQUAL', value: encode(expected) }]
        return ok(
          (await this.post('kv/txn', { compare, success: [this.#put(operation.key, next)] })).succeeded === true,
        )
      }
      case 'transfer':
        return this.#transfer(operation.value, serializable)
      case 'txn':
        return this.#transact(operation.value, serializable)
    }
  }

  async #transfer(
    { from, to, amount }: Record<'from' | 'to' | 'amount', number>,
    serializable: boolean,
  ): Promise<OperationOutcome> {
    const [source, target] = [`balances/${from}`, `balances/${to}`]
    const { values, commit } = await this.#snapshot([source, target], serializable)
    const balance = (path: string) => Number(values.get(path))
    if (balance(source) < amount) return { type: 'fail', error: 'insufficient funds' }
    return commit(
      new Map([
        [source, balance(source) - amount],
        [target, balance(target) + amount],
      ]),
      null,
    )
  }

  async #transact(steps: readonly ListStep[], serializable: boolean): Promise<OperationOutcome> {
    const { values, commit } = await this.#snapshot([...new Set(steps.map(([, key]) => String(key)))], serializable)
    const writes = new Map<string, string>()
    const results = steps.map((step): ListStep => {
      const [f, key, element] = step
      const list = writes.get(String(key)) ?? values.get(String(key))
      if (f === 'r') return [f, key, list?.split(',').map(Number) ?? []]
      writes.set(String(key), list === undefined ? `${element}` : `${list},${element}`)
      return step
    })
    return writes.size === 0 ? ok(results) : commit(writes, results)
  }

  /** Reads keys at one revision. `commit` writes only if none of them has changed since. */
  async #snapshot(paths: readonly string[], serializable: boolean) {
    const keys = paths.map((path) => this.#key(path))
    const reply = await this.post('kv/txn', { success: keys.map((key) => ({ request_range: { key, serializable } })) })
    const found = keys.map((_, i) => reply.responses![i]!.response_range!.kvs?.[0])
    const compare = keys.map((key, i) => ({
      key,
      target: 'MOD',
      result: 'EQUAL',
      mod_revision: found[i]?.mod_revision ?? '0',
    }))
    return {
      values: new Map(paths.map((path, i) => [path, found[i] && decode(found[i].value)])),
      commit: async (writes: ReadonlyMap<string, string | number>, result: Value): Promise<OperationOutcome> => {
        const success = [...writes].map(([path, value]) => this.#put(path, value))
        const { succeeded } = await this.post('kv/txn', { compare, success })
        return succeeded ? ok(result) : { type: 'fail', error: 'a key changed after it was read' }
      },
    }
  }

  #key(path: string | number): string {
    return encode(`${this.context.namespace}/${path}`)
  }

  #put(path: string | number, value: string | number) {
    return { request_put: { key: this.#key(path), value: encode(value) } }
  }
}
