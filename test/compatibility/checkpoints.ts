/**
 * Checkpoints of release f06a05a. `versioned` and `simulation` are of 87eb26f, `checkout` and `raft-combined` of 0846deb,
 * `step-properties` of 093e52b, and `records` of 17eea5a.
 */
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'

/** Each checkpoint with its search, and the verdict and counts of an uninterrupted search. */
export const RESUMED = [
  ['machine', 'specs/two-phase-commit --config {"rms":5}', 'valid', 8_832, 58_146],
  ['liveness', 'two-phase-commit', 'valid', 91_201, 447_109],
  ['versioned', 'two-phase-commit', 'valid', 91_201, 447_109],
  ['history', 'quorum-store --all', 'valid', 14_179, 57_817],
  ['planted-bug', 'raft/commits-earlier-terms', 'invalid', 304_111, 966_638],
  ['changed-source', 'multi-leader --config siblings --all', 'valid', 3_859, 8_058],
  ['symmetry', 'raft --config one-partition --reductions all', 'valid', 92_026, 249_967],
  ['machine-symmetry', 'specs/two-phase-commit --config ten --reductions all', 'valid', 3_300, 43_298],
  ['example', 'job-queue.ts --config crashes --all', 'invalid', 146_323, 547_114],
  ['disk', 'specs/two-phase-commit --config six --disk states --memory-limit 64m', 'valid', 50_816, 402_306],
] as const

const read = (path: string) => readFileSync(new URL(path, import.meta.url))

export function checkpointFiles(name: string, edit = (text: string) => text): Record<string, Buffer> {
  const saved = gunzipSync(read(`./checkpoints/${name}.gz`))
  return {
    'search.checkpoint': Buffer.from(edit(saved.toString('latin1')), 'latin1'),
    'job-queue.ts': read('../../examples/job-queue.ts'),
    'mailbox.ts': read('./checkpoints/mailbox.ts'),
    'tickets.ts': read('./checkpoints/tickets.ts'),
  }
}

export const resumeCommand = (search: string): string =>
  `exhaust ${search} --checkpoint . --resume --workers 1 --no-database --json`
