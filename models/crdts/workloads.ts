/** Workloads of two clients that reach every branch of a data type, shared by the three replication styles. */
import { add, type Clients, drop, insert, put, readKey, remove, write } from './requests.js'

/** An element returns after its removal, beside another one that must stay. */
const addAgain = [[add('milk'), remove('milk'), remove('milk'), add('milk')], [add('eggs')]]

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
