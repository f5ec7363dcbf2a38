/** The deliberate breaks since the release whose manual the snapshot holds. Each one must gain users something. */

export interface Break {
  /** Words that begin its step in CHANGELOG.md, in bold. */
  readonly upgrade: string
  /** The step as edits of the snapshot's programs, after which they must behave as recorded. */
  readonly edits?: readonly (readonly [project: string, file: string, before: string, after: string])[]
  /** Recorded facts that no longer hold, by their key: a command's new exit code, or `null` for what is gone. */
  readonly facts?: Readonly<Record<string, number | null>>
}

export const BREAKS: readonly Break[] = []
