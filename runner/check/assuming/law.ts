/**
 * The law for advice that silences a violation: it is the narrowest statement that does so, and the check has run it. If a
 * violation survives every statement that could be made, the report shows that one, and gives no advice.
 *
 * A failure has *needs*, such as a fourth replica or a message that is delayed for a day, and a statement that denies any one of
 * them rules that failure out. A trial searches again with the statement. It may find another failure, so the next statement must
 * rule out both, and so on. `needs.ts` lists the needs of a failure, and `wording.ts` puts the statements into words.
 */
import type { Statements } from '../../loading/statements.js'

/** Something that a failure rests on, and that an author could deny. */
export interface Need {
  /** Needs with equal keys are denied by the same option. */
  readonly key: string
  /** For a need that is a number: how much the failure uses, and how much the model itself declares, which is less. */
  readonly amount?: { readonly used: number; readonly declared: number }
  /**
   * Set if the statement excuses the failure as such, and does not restrict what happens. It would then silence any bug of the same kind,
   * so it is tried only for the failure that the user is shown first.
   */
  readonly isExcuse?: true
  /** Adds the denial to `statements`. If the need has an amount, `most` is the limit to state. */
  deny(statements: Statements, most: number): Statements
}

/** `undecided` is the result of a trial that a stop or an error has ended. */
export type TrialAnswer<Failure> = Failure | 'no failure' | 'undecided'

export interface Trials<Failure> {
  /** The most fitting need comes first. */
  needsOf(failure: Failure): readonly Need[]
  search(statements: Statements): Promise<TrialAnswer<Failure>>
  /** Whether a further trial is worth its cost, once some statements are known to work. It must depend only on counts. */
  mayRefine(): boolean
}

/** At most one of the two is present. */
export interface TrialsOutcome<Failure> {
  /** With these, the search finds no failure. */
  readonly statements?: Statements
  /** A failure that occurs with the statements that were tried, and that no further one rules out. */
  readonly survivor?: Failure
}

/**
 * For each trial, the part of the way from the declared amount to just below the used one at which a limit is set. A shrunk failure
 * usually needs all that it uses, so the first trials stay just below. The last ones are the strictest, so that a real bug survives.
 */
const LENIENCY = [1, 1, 0.5, 0, 0]

/** Once a limit works, the trials bisect between it and the lowest amount that has failed. */
const REFINING_LENIENCY = 0.5

interface Denial {
  readonly statements: Statements
  /** The limit on each amount, by the key of its need. */
  readonly limits: ReadonlyMap<string, number>
}

export async function tryStatements<Failure>(first: Failure, trials: Trials<Failure>): Promise<TrialsOutcome<Failure>> {
  const needs = [trials.needsOf(first)]
  if (needs[0]!.length === 0) return {}
  let working: Denial | undefined
  for (let trial = 0; working === undefined ? trial < LENIENCY.length : trials.mayRefine(); trial++) {
    const denial = denyEach(needs, working === undefined ? LENIENCY[trial]! : REFINING_LENIENCY, working?.limits)
    if (working !== undefined && !isMoreLenient(denial, working)) break
    const result = await trials.search(denial.statements)
    if (result === 'undecided') break
    if (result === 'no failure') working = denial
    else {
      needs.push(trials.needsOf(result).filter(({ isExcuse }) => !isExcuse))
      if (needs.at(-1)!.length === 0) return { survivor: result }
    }
  }
  return working === undefined ? {} : { statements: working.statements }
}

const isMoreLenient = ({ limits }: Denial, than: Denial): boolean =>
  than.limits.entries().some(([key, most]) => (limits.get(key) ?? most) > most)

/** Denies one need of each failure, with as few options as a greedy choice finds. `floors` are limits that are known to work. */
function denyEach(
  needsByFailure: readonly (readonly Need[])[],
  leniency: number,
  floors: Denial['limits'] = new Map(),
): Denial {
  let statements: Statements = {}
  const limits = new Map<string, number>()
  for (let open = needsByFailure; open.length > 0;) {
    const [key, alike] = [...Map.groupBy(open.flat(), (need) => need.key)].toSorted(
      ([, a], [, b]) => b.length - a.length,
    )[0]!
    const most = Math.min(
      ...alike.map(({ amount }) => (amount ? limitBelow(amount, leniency, floors.get(key)) : Infinity)),
    )
    if (most < Infinity) limits.set(key, most)
    for (const need of alike) statements = need.deny(statements, most)
    open = open.filter((needs) => !needs.some((need) => need.key === key))
  }
  return { statements, limits }
}

function limitBelow({ used, declared }: NonNullable<Need['amount']>, leniency: number, floor = declared): number {
  const highest = used - 1
  return Math.min(highest, floor + Math.ceil((highest - floor) * leniency))
}
