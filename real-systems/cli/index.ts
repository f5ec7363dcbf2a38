/** What real systems add to the command line. The implementations load on demand. */
import type { SystemReference } from '../../cli/commands/list.js'
import { defineCommand, EXIT_BY_VERDICT } from '../../cli/define-command.js'
import { AUDIT_MODES, AUDIT_OPTIONS, createAuditPool } from '../audit/command/index.js'
import { CLAIMS_OPTIONS, createClaimsPool, SYSTEMS_OPTIONS } from '../claims/command/index.js'
import { RECORD_OPTIONS } from '../recording/index.js'

const EXIT_BY_EXPECTATION = 'Exit code: 0 every check ends as expected, 1 one does not, 2 one did not finish.'

export const AUDIT_COMMAND = defineCommand({
  usage: 'audit <system|file> [file...]',
  summary: 'check what a system guarantees with the settings in its files',
  see: 'real-systems/audit.md',
  options: AUDIT_OPTIONS,
  modes: AUDIT_MODES,
  examples: { '.': 'every system in this folder', 'kafka@3.9 --assume acks=1': 'the defaults, with one change' },
  notes: [
    'A system is kafka, flink, cassandra, postgresql, mysql, mongodb, redis, delta or iceberg, with or without a version.',
    'Exit code: 0 every promise holds within the bounds, 1 one is broken, 2 undecided, 254 the files cannot be understood.',
  ],
  run: (words, flags) =>
    createAuditPool(flags.workers).use(async (pool) =>
      (await import('./commands/audit.js')).auditCommand(words, flags, pool),
    ),
})

export const RECORD_COMMAND = defineCommand({
  usage: 'record [target]',
  summary: 'run a workload against a database, and check its history',
  see: 'real-systems/recording.md',
  options: RECORD_OPTIONS,
  examples: { '--local etcd --nemesis kill,partition': 'a temporary cluster, with faults' },
  notes: ['A target is a database URL or an adapter file.', EXIT_BY_VERDICT],
  run: async ([target], flags) => (await import('./commands/record.js')).recordCommand(target, flags),
})

export const CLAIMS_COMMAND = defineCommand({
  usage: 'claims [id]',
  summary: 'check common claims about distributed systems, or explain one',
  see: 'real-systems/claims.md',
  options: CLAIMS_OPTIONS,
  examples: { 'rep-5': 'the actual behaviour, the smallest run and advice for one claim' },
  notes: [`${EXIT_BY_EXPECTATION} Many claims are expected to be refuted.`],
  run: ([id], flags) =>
    createClaimsPool(flags.workers).use(async (pool) =>
      (await import('./commands/claims.js')).claimsCommand(id, flags, pool),
    ),
})

export const SYSTEMS_COMMAND = defineCommand({
  usage: 'systems [name]',
  summary: 'compare consistency, availability, durability and latency',
  see: 'real-systems/claims.md#the-system-matrix',
  options: SYSTEMS_OPTIONS,
  examples: { cassandra: 'one system, with the trace behind each "no"' },
  notes: [`${EXIT_BY_EXPECTATION} Many cells are expected to be "no".`],
  run: async ([name], flags) =>
    (await import('../../cli/commands/start.js')).withPool(flags.workers, [], {}, async (pool) =>
      (await import('./commands/systems.js')).systemsCommand(name, flags, pool),
    ),
})

/** Gives `list` the settings and promises of the systems that `audit` supports. */
export const listAuditedSystems = async (): Promise<readonly SystemReference[]> =>
  (await import('./text/system-reference.js')).systemReferences
