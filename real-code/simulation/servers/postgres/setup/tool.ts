/**
 * What Faultline knows about a migration tool. It follows the tool's defaults, on an empty database. The tool's order and
 * transactions are kept because they can change the schema. Where they cannot be reproduced, the folder is refused.
 */
import type { MigrationFolder } from './folder.js'
import type { MigrationScript } from './steps.js'

export interface MigrationTool {
  readonly name: string
  recognizes(folder: MigrationFolder): boolean
  /** The files that it runs, in order, grouped by database session. */
  list(folder: MigrationFolder): string[][]
  /** Throws for a file that uses a feature which Faultline cannot follow. */
  parse(folder: MigrationFolder, name: string): MigrationScript
  /** What two files must not share, since the tool rejects them. */
  versionOf?(name: string): string
  /** The files that it also runs, although they are not SQL. */
  readonly otherFiles?: RegExp
  /** Whether it has no setting that divides a query whose statements cannot share a transaction. */
  readonly keepsQueriesWhole?: boolean
  readonly sharesTransaction?: boolean
  /** SQL with which it resets the session after each file. */
  readonly afterEach?: string
  /** Whether it may keep settings between files, although `list` gives each its own session. */
  readonly mayKeepSettings?: boolean
  /** A note for every folder of this tool. */
  readonly assumption?: string
}

export const sessionPerFile = (names: readonly string[]): string[][] => names.map((name) => [name])

/** For the tools that read a version as a number, so that `01` is `1`. */
export const leadingNumberOf = (name: string): string => /^0*(\d+)/.exec(name)![1]!

export const leadingDigitsOf = (name: string): string => /^\d+/.exec(name)![0]

/** Whether a file whose path matches has the marker. */
export const hasMarker = (folder: MigrationFolder, path: RegExp, marker: RegExp): boolean =>
  folder.matching(path).some((name) => marker.test(folder.read(name)))

/** Refuses a file in which `feature` matches. */
export function expectAbsent(folder: MigrationFolder, name: string, feature: RegExp, text = folder.read(name)): void {
  const use = feature.exec(text)?.[0].trim()
  if (use !== undefined) throw folder.refusal(name, `uses ${use}, which only its migration tool can interpret`)
}

/** The whole file as one query. */
export const oneQuery = (folder: MigrationFolder, name: string): MigrationScript => ({
  queries: [folder.read(name)],
  transaction: 'implicit',
})
