/** The results that a program's runtime attaches to its transitions, and that their reactions keep. */

/** One reply of an HTTP route. */
interface RouteResult {
  /** The method and the pattern of the path, as in `POST /orders/:id`. */
  readonly route: string
  /** Quotes the reply or the error. Absent after a success. */
  readonly failure?: string
}

/** What a transition of a program contributes to the activity of a check. It is not part of the state, which must merge. */
interface ProgramResults {
  /** Quotes each result that reports a failure, by the id of its operation. The history has such an operation as `ok`. */
  readonly returnedFailures: Readonly<Record<string, string>>
  readonly routes: readonly RouteResult[]
}

/** A transition that a runtime has built. */
export interface WithProgramResults {
  readonly results?: ProgramResults
}
