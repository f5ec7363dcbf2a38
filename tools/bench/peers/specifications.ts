/**
 * The specifications that are compared with TLC and Quint. Each is written three times in `specifications/`, with the same
 * constants, actions and invariant. No action of theirs leaves the state unchanged, since only the peers would count such a step.
 */
import { cpSync, readdirSync } from 'node:fs'
import { COMMAND, peerSource, withTemporaryFolder } from '../paths.js'
import { timeProcess } from '../timed.js'

type Sizes = Readonly<Record<string, number>>

export interface Specification {
  readonly name: string
  /** So few states that random runs reach them all. */
  readonly tiny: Sizes
  /** For a search that start-up dominates. */
  readonly small: Sizes
  /** For a search of 0.1 to 2 million states, for random runs, and for the bug. */
  readonly full: Sizes
}

export const SPECIFICATIONS: readonly Specification[] = [
  {
    name: 'paxos',
    tiny: { acceptors: 2, ballots: 2 },
    small: { acceptors: 3, ballots: 2 },
    full: { acceptors: 3, ballots: 3 },
  },
  { name: 'mutex', tiny: { nodes: 2, maxClock: 2 }, small: { nodes: 2, maxClock: 9 }, full: { nodes: 3, maxClock: 5 } },
  { name: 'commit', tiny: { participants: 2 }, small: { participants: 5 }, full: { participants: 7 } },
  {
    name: 'election',
    tiny: { servers: 2, candidates: 2, maxTerm: 2 },
    small: { servers: 3, candidates: 2, maxTerm: 2 },
    full: { servers: 3, candidates: 2, maxTerm: 3 },
  },
  {
    name: 'backup',
    tiny: { backups: 1, maxLog: 1, values: 2 },
    small: { backups: 1, maxLog: 2, values: 3 },
    full: { backups: 2, maxLog: 2, values: 3 },
  },
  {
    name: 'termination',
    tiny: { nodes: 2, maxSent: 1 },
    small: { nodes: 3, maxSent: 2 },
    full: { nodes: 4, maxSent: 3 },
  },
]

/** A specification with values for all its constants. These are Faultline's configuration. */
export interface Instance {
  readonly name: string
  readonly constants: Readonly<Record<string, number | boolean>>
}

export const instanceOf = (
  specification: Specification,
  size: 'tiny' | 'small' | 'full',
  hasBug = false,
): Instance => ({
  name: specification.name,
  constants: { ...specification[size], hasBug },
})

/** Returns `Name = value` for each constant, since TLA+ and Quint capitalise them. */
export const assignmentsOf = (
  { constants }: Instance,
  format: (value: number | boolean) => string = String,
): string[] =>
  Object.entries(constants).map(([name, value]) => `${name[0]!.toUpperCase()}${name.slice(1)} = ${format(value)}`)

/** Calls `action` with a copy of a folder of models outside the repository, whose tsconfig.json maps `faultline` to the sources. */
export function withModels<T>(source: 'specifications' | 'random/choices', action: (folder: string) => T): T {
  return withTemporaryFolder((folder) => {
    cpSync(peerSource(source), folder, { recursive: true })
    // The first check of a user's file after a build fills the caches of compiled code.
    const model = readdirSync(folder).find((name) => name.endsWith('.ts'))!
    const flags = '--runs 100 --states 0 --guided 0 --workers 1 --no-database'.split(' ')
    timeProcess(process.execPath, [COMMAND, 'check', model, ...flags], folder)
    return action(folder)
  })
}
