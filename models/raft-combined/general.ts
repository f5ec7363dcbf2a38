/** The general configurations: no scripted election, a client at each server, and every fault that Raft tolerates. */
import type { Config } from './configs.js'
import { add, at, read, reconfigure, remove, transfer, write } from './operations.js'

const networkFaults = { loss: 1, duplication: 1, partition: 1, pause: 1 }

/** Each changes one server at a time. */
const singleChanges = [
  at('server1', remove('server4'), add('server4'), write(1), transfer('server2'), read),
  at('server2', remove('server1'), write(2), add('server1'), read),
  at('server3', write(3), remove('server3'), read),
  at('server4', remove('server2'), add('server2'), write(4), read),
]

/** Only a change of several servers has old and new majorities that can be disjoint, which is what joint consensus is for. */
const jointChanges = [
  at('server1', reconfigure('server2', 'server3', 'server4'), write(1), transfer('server2'), read),
  at('server2', reconfigure('server2', 'server4'), write(2), add('server1'), transfer('server4'), read),
  at('server3', remove('server3'), write(3), read, transfer('server1')),
  at('server4', write(4), remove('server2')),
]

/** The usual maintenance: whichever voter leads first replaces itself with the spare. */
const replacements = [
  at('server1', reconfigure('server2', 'server3', 'server4'), write(1), read),
  at('server2', reconfigure('server1', 'server3', 'server4'), write(2), read),
  at('server3', reconfigure('server1', 'server2', 'server4'), write(3), read),
  at('server4', reconfigure('server1', 'server4'), write(4), transfer('server1'), read),
]

/** Three voters and a spare. Any leader has changes to make, and the others can replace it during one. */
export const general = {
  servers: 4,
  members: 3,
  elected: false,
  changes: 'joint',
  snapshotCount: 3,
  preVote: true,
  checkQuorum: true,
  heartbeats: true,
  sync: 'leader-in-parallel',
  candidates: null,
  clients: jointChanges,
  faults: { crash: 1, restart: 1, unsynced: 1, ...networkFaults },
  terms: 5,
  timeouts: 14,
} satisfies Config

/** Nothing protects a leader, so leaders change more often. */
const unprotected: Config = {
  ...general,
  preVote: false,
  checkQuorum: false,
  sync: 'before-sending',
  faults: { crash: 2, restart: 2, ...networkFaults },
  timeouts: 10,
}

export const unprotectedConfigs = {
  'general-joint': { ...unprotected, clients: replacements },
  'general-single-server': { ...unprotected, members: 4, changes: 'single-server', clients: singleChanges },
} satisfies Record<string, Config>
