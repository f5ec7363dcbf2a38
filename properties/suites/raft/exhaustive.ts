/** Raft configurations that exhaustive search completes in seconds. */
import { at, type Config, read, write } from '../../../models/raft/index.js'
import type { ExhaustiveOptions } from '../../kinds/exhaustive.js'
import { isLiveness } from '../../kinds/liveness.js'
import { resultsAreCommitted } from './invariants.js'
import { progressProperties } from './progress.js'

type ExhaustiveConfigs = Readonly<Record<string, ExhaustiveOptions<Config>>>

/** Without refusals and heartbeats, most late messages are dead. */
const minimalMessages = { refusals: false, heartbeats: false } as const
const oneWrite = [at('server1', write(1))]
const writeAndRead = [at('server1', write(1), read)]
const twoElections = { timeout: 2, giveUp: 0 }
const reliable = { loss: 0, duplication: 0, partition: 0, heal: 0 }
const longProof = { symmetry: true, large: true }
const NO_WRITES = ['a write is acknowledged', 'a read returns a written value']

const LIVENESS = progressProperties.filter(isLiveness).map(({ name }) => name)

/** Liveness needs a search without reductions, which would not finish. The long proofs were recorded without one invariant. */
const safetyOnly = (searches: ExhaustiveConfigs): ExhaustiveConfigs =>
  Object.fromEntries(
    Object.entries(searches).map(([name, { without = [], ...search }]) => [
      name,
      { ...search, without: [...without, ...LIVENESS, ...(search.large ? [resultsAreCommitted.name] : [])] },
    ]),
  )

const reduced: ExhaustiveConfigs = {
  'write-and-read': {
    config: 'three-nodes',
    fields: { ...minimalMessages, first: 'server1', clients: writeAndRead },
    faults: twoElections,
    symmetry: true,
  },
  'one-crash': {
    config: 'crashes',
    fields: { ...minimalMessages, first: 'server1', clients: oneWrite },
    faults: { ...twoElections, loss: 0, crash: 1, restart: 1 },
    symmetry: true,
    without: ['a read returns a written value'],
  },
  'one-partition': {
    config: 'partition',
    fields: { ...minimalMessages, first: 'server1', clients: writeAndRead },
    faults: { ...twoElections, partition: 1, heal: 0, duplication: 0 },
    symmetry: true,
  },
  'one-read-index': {
    config: 'read-index',
    fields: { ...minimalMessages, first: 'server1', clients: writeAndRead },
    faults: { ...twoElections, ...reliable },
    symmetry: true,
  },
  'two-pre-votes': {
    config: 'pre-vote',
    fields: { ...minimalMessages, clients: [] },
    faults: { ...twoElections, crash: 0, restart: 0, partition: 0 },
    symmetry: true,
    without: NO_WRITES,
  },
  'four-nodes-idle': {
    config: 'four-nodes',
    fields: { ...minimalMessages, clients: [] },
    faults: { ...twoElections, loss: 0 },
    symmetry: true,
    without: NO_WRITES,
  },
  'write-without-no-op': {
    config: 'without-no-op',
    fields: { ...minimalMessages, clients: writeAndRead },
    faults: twoElections,
    symmetry: true,
  },
  'figure-8-two-elections': {
    config: 'figure-8',
    fields: { refusals: false, clients: oneWrite },
    faults: { timeout: 2 },
    symmetry: true,
  },
  'figure-8-b-two-elections': { config: 'figure-8-b', faults: { timeout: 2 } },
  duel: {},
  'one-clerk': {
    config: 'retries',
    fields: { servers: 2, refusals: false, first: 'server1', noOp: false, clients: [[write(1), read]] },
    faults: { timeout: 2, duplication: 0 },
    without: ['two servers take themselves for the leader'],
  },
  // Any server may stand for election, and any may get a request.
  'proof-two-elections': { fields: { clients: [[write(1), read]], timeouts: 2, giveUp: 0 }, ...longProof },
  'proof-three-elections': {
    config: 'without-no-op',
    fields: { ...minimalMessages, clients: [[write(1)], [read]], timeouts: 3, giveUp: 0 },
    ...longProof,
  },
  // Excludes figure 8. Each writer is pinned to a server, which saves more than symmetry would.
  'proof-four-elections': {
    config: 'figure-8',
    fields: { ...minimalMessages, clients: [...oneWrite, at('server2', write(2))], timeouts: 4 },
    large: true,
  },
  'proof-crash': {
    config: 'crashes',
    fields: {
      ...minimalMessages,
      clients: [[write(1), read]],
      faults: { crash: 1, restart: 1, loss: 1 },
      timeouts: 2,
      giveUp: 0,
    },
    ...longProof,
  },
}

export const raftExhaustive: ExhaustiveConfigs = {
  ...safetyOnly(reduced),
  'catch-up': {},
  'lost-read': {},
  'lost-request': {},
  'one-restart': {},
  'one-server-down': {},
  'clerk-reads': {},
  'late-response': {},
  'logged-read': {},
  'read-during-write': {},
  'divergent-logs': {},
  'deposed-leader': {},
  'deposed-reader': {},
  'deposed-writer': {},
  'new-leader-reads': {},
  'stale-pre-candidate': {},
  'four-pre-votes': {},
}

const electionsOfOneWrite = {
  'one-write': { fields: { clients: oneWrite }, faults: twoElections },
} satisfies ExhaustiveConfigs

const ofBugs = {
  'forgotten-vote': {
    'one-write': { fields: { clients: oneWrite }, faults: { ...twoElections, loss: 0, crash: 1, restart: 1 } },
  },
  'commits-earlier-terms': {
    'figure-8-b': {},
    // Starts from the initial state instead of the paper's situation (b).
    'figure-8-from-start': {
      config: 'figure-8',
      fields: { refusals: false, first: 'server1', clients: [at('server1', write(1)), at('server2', write(2))] },
      faults: { timeout: 4 },
    },
  },
  'commit-goes-back': electionsOfOneWrite,
  'match-index-goes-back': electionsOfOneWrite,
  'erases-on-stale-append': { 'three-nodes': {} },
  'leader-votes': { 'without-no-op': {} },
  'votes-for-old-logs': electionsOfOneWrite,
  'optimistic-match-index': { 'three-nodes': {} },
  'half-is-enough': {
    'two-elections': { faults: { ...twoElections, loss: 0 } },
  },
  'log-in-memory': { crashes: {} },
  'acknowledges-at-once': {
    'write-and-read': {
      fields: { heartbeats: false, clients: [...oneWrite, at('server2', read)] },
      faults: twoElections,
    },
  },
  'reads-without-asking': {
    'read-and-write': {
      fields: { heartbeats: false, clients: [at('server1', read), at('server2', write(3))] },
      faults: { ...twoElections, ...reliable },
    },
  },
  'reads-before-committing': { 'new-leader-reads': {} },
  'applies-retries': {
    'one-clerk': {
      fields: { servers: 2, refusals: false, first: 'server1', noOp: false, clients: [[write(1), write(2), read]] },
      faults: { timeout: 2, duplication: 0 },
    },
  },
} satisfies Readonly<Record<string, ExhaustiveConfigs>>

export const raftBugSearches = (variant: keyof typeof ofBugs): ExhaustiveConfigs => safetyOnly(ofBugs[variant])
