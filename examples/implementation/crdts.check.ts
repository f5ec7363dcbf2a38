/**
 * The npm package delta-crdts, compared step by step with the shipped models of CRDTs. Merging whole states agrees with
 * the model. Sending deltas does not: the removal of an element of an `aworset` has no effect at other replicas.
 *
 *   npm install --save-dev delta-crdts@0.10.3 delta-crdts-msgpack-codec@0.2.0
 *   npx faultline check crdts.check.ts
 */
// @ts-expect-error: the package has no types
import library from 'delta-crdts'
// @ts-expect-error: the package has no types
import libraryCodec from 'delta-crdts-msgpack-codec'
import { type Json, suite } from 'faultline'
import { compared, inProcess } from 'faultline/implementation'
import { add, crdtDelta, crdtState, remove, type StateBasedName, stateBased } from 'faultline/models/crdts'

/** The parts of the library that are used here. */
type Crdt = Record<'add' | 'remove' | 'write' | 'inc' | 'dec' | 'apply', (argument?: unknown) => unknown> & {
  state(): unknown
  value(): number | Set<string>
}
const crdtType: (name: string) => (replica: string) => Crdt = library
const codec: { encode(value: unknown): Buffer; decode(bytes: Buffer): unknown } = libraryCodec

const encode = (value: unknown) => codec.encode(value).toString('base64')
const decode = (text: string) => codec.decode(Buffer.from(text, 'base64'))

const TYPES: { [name in StateBasedName]?: string } = {
  'g-counter': 'gcounter',
  'pn-counter': 'pncounter',
  'g-set': 'gset',
  '2p-set': '2pset',
  'add-wins-set': 'aworset',
}

type Message = { type: 'gossip' | 'delta'; parts: string[] }

const adapter = inProcess<Json, Message, { dataType: StateBasedName }>(({ node, nodes, config, disk }) => {
  const crdt = crdtType(TYPES[config.dataType]!)(node)
  if (disk !== null) crdt.apply(decode(disk as string))
  const shown = (value = crdt.value()) => (typeof value === 'number' ? value : [...value].sort())
  // The library has no anti-entropy. This is the model's `basic`: each new delta is broadcast once.
  let unsent: string[] = []
  const received = new Set<string>()

  function invoke({ id, f, value }: { id: string; f: string; value?: Json }) {
    const current = shown()
    if (f === 'read') return { id, value: current }
    if (typeof current === 'number') unsent.push(encode(value === 1 ? crdt.inc() : crdt.dec()))
    else if (f === 'remove' && !current.includes(value as string)) return { id, error: 'it is not there' }
    else unsent.push(encode(crdt[f as 'add' | 'remove'](value)))
    return { id }
  }

  function receive({ type, parts }: Message) {
    for (const part of parts) crdt.apply(decode(part))
    if (type === 'gossip') return
    unsent.push(...parts.filter((part) => !received.has(part)))
    for (const part of parts) received.add(part)
  }

  function broadcast(timer: string) {
    const message: Message =
      timer === 'gossip' ? { type: 'gossip', parts: [encode(crdt.state())] } : { type: 'delta', parts: unsent }
    unsent = []
    return nodes.replica!.filter((to) => to !== node).map((to) => ({ to, message }))
  }

  return (event) => {
    const done = event.type === 'invoke' ? [invoke(event.operation)] : []
    const sent = event.type === 'timeout' ? broadcast(event.timer) : []
    if (event.type === 'receive') receive(event.message)
    if (!('antiEntropy' in config)) unsent = []
    return { state: shown(), sent, done, disk: encode(crdt.state()) }
  }
})

const replica = {
  adapter,
  value: ({ content }: { content: unknown }, { config }: { config: { dataType: StateBasedName } }) =>
    stateBased[config.dataType].value(content),
}

// The models repeat a message until it has no effect, but the library's state grows with each repetition of a removal.
const finite = { network: {}, bounds: { timeout: 3 }, faults: { duplication: 1, crash: 1, restart: 1 } }
const cart = [[add('milk'), remove('milk')], [add('milk')]]
const { configs } = crdtState.definition
const { basic } = crdtDelta.definition.configs

export const states = suite(
  compared(
    crdtState,
    { replica },
    {
      ...finite,
      name: 'delta-crdts-states',
      configs: {
        'g-counter': configs['g-counter']!,
        'pn-counter': configs['pn-counter']!,
        'g-set': { ...configs['g-set']!, replicas: 2, clients: [[add('milk')], [add('eggs')]] },
        '2p-set': { ...configs['2p-set']!, replicas: 2, clients: cart },
        'add-wins-set': { ...configs['g-counter']!, dataType: 'add-wins-set', clients: cart },
      },
    },
  ),
  [],
)

export const deltas = suite(
  compared(
    crdtDelta,
    { replica },
    { ...finite, name: 'delta-crdts-deltas', configs: { cart: { ...basic!, replicas: 2, clients: cart } } },
  ),
  [],
)
