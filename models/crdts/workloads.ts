/** The workloads that the three replication styles share. */
import type { Faults } from '../../kernel/index.js'
import { everyFault } from '../shared/faults.js'
import { add, type Clients, drop, insert, put, read, readKey, remove, write } from './requests.js'

/** An element returns after its removal, beside another one that must stay. */
const addAgain = [[add('milk'), remove('milk'), remove('milk'), add('milk')], [add('eggs')]]

/** Two clients that reach every branch of a data type. */
export const wideWorkloads = {
  /** Amounts other than 1, and one that is refused. */
  'g-counter': [[add(2), add(-1), add(3)], [add(0)]],
  /** Both entries of a replica grow twice. */
  'pn-counter': [[add(2), add(-1), add(3), add(-2)], [add(-3)]],
  'g-set': [[add('milk'), add('eggs')], [add('milk')]],
  '2p-set': [
    [add('milk'), add('eggs'), remove('milk')],
    [remove('eggs'), remove('milk')],
  ],
  'or-set': addAgain,
  'add-wins-set': addAgain,
  'lww-register': [[write(2), write(0)], [write(1)]],
  /** A write can replace two versions that have seen different writes of one replica. */
  'mv-register': [
    [write(2), write(3)],
    [write(1), write(2)],
  ],
  /** One key is written at both replicas, and removed twice. */
  'lww-map': [
    [put('milk', 1), put('eggs', 6), drop('milk'), drop('milk')],
    [put('milk', 0), readKey('milk')],
  ],
  'or-map': [
    [put('milk', 2), put('eggs', 6), drop('milk')],
    [put('milk', 1), put('milk', 2)],
  ],
  /** An insertion must skip two later ones, and another follows a removal. */
  list: [
    [insert('a'), remove('a'), insert('b')],
    [insert('c'), insert('d', 'c')],
  ],
} satisfies Record<string, Clients>

/** Two replicas without faults. Messages are still delayed, reordered and repeated. */
export const wideConfig = <Name extends keyof typeof wideWorkloads>(dataType: Name) => ({
  dataType,
  replicas: 2,
  clients: wideWorkloads[dataType] as Clients,
  faults: {},
})

const generalSet = [
  [add('milk'), remove('milk'), add('milk'), read],
  [add('milk'), add('eggs'), remove('milk'), read],
  [remove('milk'), add('eggs'), remove('eggs')],
]
const generalCounter = [
  [add(2), add(-1), read],
  [add(-2), add(3), read],
  [add(1), add(-3)],
]
const generalRegister = [
  [write(1), read, write(4)],
  [write(2), read, write(5)],
  [write(3), read],
]
const generalMap = [
  [put('milk', 1), drop('milk'), put('milk', 4)],
  [put('milk', 2), put('eggs', 6), drop('eggs'), readKey('milk')],
  [put('eggs', 3), drop('milk'), readKey('eggs')],
]

/** Three clients that each update the same data more than once. */
const generalWorkloads = {
  counter: generalCounter,
  'g-counter': [
    [add(2), add(1), read],
    [add(3), add(1), read],
    [add(1), add(2)],
  ],
  'pn-counter': generalCounter,
  'g-set': [
    [add('milk'), add('eggs'), read],
    [add('tea'), add('milk'), read],
    [add('eggs'), add('jam')],
  ],
  '2p-set': generalSet,
  'or-set': generalSet,
  'add-wins-set': generalSet,
  'unique-set': [
    [add('milk'), remove('milk'), add('tea'), read],
    [add('eggs'), remove('milk'), remove('tea')],
    [remove('eggs'), add('jam'), read],
  ],
  'lww-register': generalRegister,
  'mv-register': generalRegister,
  'lww-map': generalMap,
  'or-map': generalMap,
  list: [
    [insert('a'), insert('b', 'a'), remove('a')],
    [insert('c'), insert('d', 'a'), remove('b')],
    [insert('e', 'a'), insert('f', 'c'), read],
  ],
} satisfies Record<string, Clients>

/** One configuration for each data type. That of `main` is named `general`. The network itself repeats messages, so that needs no budget. */
export function generalConfigsOf<Name extends keyof typeof generalWorkloads, Rest extends object>(
  main: Name,
  dataTypes: readonly Name[],
  rest: Rest,
) {
  const { duplication: _, ...others } = everyFault
  const faults: Faults = others
  return Object.fromEntries(
    [...new Set([main, ...dataTypes])].map((dataType) => [
      dataType === main ? 'general' : `general-${dataType}`,
      { dataType, replicas: 3, clients: generalWorkloads[dataType] as Clients, faults, ...rest },
    ]),
  )
}
