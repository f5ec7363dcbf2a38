/** Tells the command line what a check is doing between its results. It is shown only if it takes long, so no result depends on it. */

export interface ActivityListener {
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

export const reportActivity = (description: string): void => listener?.onBlockingWork(description)

/** Announces a finding that is not ready for the report yet. Returns a function that withdraws the announcement. */
export const announceFinding = (text: string): (() => void) => listener?.onFinding(text) ?? (() => {})
