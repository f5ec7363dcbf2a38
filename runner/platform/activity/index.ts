/** Tells the command line what a check or a search is doing between its results. It is shown only if it takes long, so no result depends on it. */

export interface PhaseProgress {
  readonly name: string
  /** Both are absent for work that belongs to no round. */
  readonly target?: string
  readonly round?: number
  readonly done?: number
  readonly total?: number
}

export interface ActivityListener {
  onPhase(phase: PhaseProgress): void
  /** Work that blocks the thread, during which no timer can report progress. */
  onBlockingWork(description: string): void
  /** Returns a function to call once the report has the finding. */
  onFinding(text: string): () => void
}

let listener: ActivityListener | undefined

/** For a process that makes a single call. */
export function setActivityListener(given: ActivityListener | undefined): void {
  listener = given
}

export const reportPhase = (phase: PhaseProgress): void => listener?.onPhase(phase)

export const reportActivity = (description: string): void => listener?.onBlockingWork(description)

/** Announces a finding that is not ready for the report yet, or the reason for more work. Returns a function that withdraws it. */
export const announceFinding = (text: string): (() => void) => listener?.onFinding(text) ?? (() => {})
