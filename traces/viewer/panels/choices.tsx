/** The list of events enabled after the selected step. Clicking one takes it. */
import type { ReportChoice } from '../../report/index.js'
import { OUTCOME_MARKS } from '../../report/verdict.js'
import { type OfferedEvent, takeChoice } from '../explore/choices.js'
import { categoryOf, type EventCategory } from '../explore/kinds.js'
import { restOf } from '../state/branches.js'
import { escapeControls } from '../state/words.js'
import { isolatedText } from '../text.js'
import { isLivenessReport, type TraceView } from '../view.js'

/** Maximum number of events listed. The search finds the others. */
const SHOWN_MAX = 100
const NUMBERED = 9
/** Minimum number of events for showing the filter. */
const MANY = 6

export function ChoiceList({ view }: { view: TraceView }) {
  const { all, wanted, errorMessage, isTooLong, ask } = view.choices
  if (errorMessage.value !== undefined)
    return (
      <p class="bad" role="alert">
        {isolatedText(errorMessage.value)}
      </p>
    )
  if (isTooLong.value)
    return (
      <p class="aside">
        The schedule is long, and each query replays all of it.{' '}
        <button type="button" onClick={ask}>
          Ask the model
        </button>
      </p>
    )
  if (all.value === undefined) return <p class="aside">asking the model …</p>
  if (all.value.length === 0) return <p class="aside">Nothing can happen here.</p>
  const listed = wanted.value.slice(0, SHOWN_MAX)
  const kinds = [...new Set(all.value.map(categoryOf))]
  return (
    <>
      {all.value.length >= MANY && <Filter view={view} kinds={kinds} />}
      {[...new Set(listed.map(categoryOf))].map((kind) => (
        <section key={kind} class="kind" aria-label={kind}>
          {kinds.length > 1 && <h4>{kind}</h4>}
          <ol class="choices">
            {listed.map((choice, i) =>
              categoryOf(choice) === kind ? (
                <Item key={choice.index} view={view} choice={choice} number={i + 1} />
              ) : null,
            )}
          </ol>
        </section>
      ))}
      {wanted.value.length === 0 && <p class="aside">No enabled event matches.</p>}
      {wanted.value.length > SHOWN_MAX && (
        <p class="aside">and {wanted.value.length - SHOWN_MAX} more: search for them</p>
      )}
    </>
  )
}

function Filter({ view, kinds }: { view: TraceView; kinds: readonly EventCategory[] }) {
  const { query, kind, all, wanted } = view.choices
  const count = (each: EventCategory) => all.value?.filter((choice) => categoryOf(choice) === each).length
  return (
    <div class="filter">
      {kinds.length > 1 &&
        kinds.map((each) => (
          <button
            key={each}
            type="button"
            aria-pressed={kind.value === each}
            onClick={() => {
              kind.value = kind.value === each ? undefined : each
            }}
          >
            {each} {count(each)}
          </button>
        ))}
      <input
        type="search"
        placeholder="Search events"
        aria-label="Search the events that are possible"
        value={query.value}
        onInput={({ currentTarget }) => {
          query.value = currentTarget.value
        }}
      />
      <output class="unseen">
        {wanted.value.length} of {all.value?.length} possible events
      </output>
    </div>
  )
}

function Item({ view, choice, number }: { view: TraceView; choice: OfferedEvent; number: number }) {
  const { words, tone, outcome, skipped = 0, isTaken, index } = choice
  const { exploration } = view
  const hasRest = restOf(exploration.tree.value, exploration.branch.value, exploration.offeredAt.value).length > 0
  const [listedIn, listedAt] = [exploration.reportedPath.value, exploration.offeredAt.value]
  // A click waits for the model's earlier answers. If they led elsewhere, its position is that of an event which nobody chose.
  const choose = () =>
    exploration.reportedPath.value === listedIn && exploration.offeredAt.value === listedAt ? index : undefined
  const isOpen = outcome === undefined || isLivenessReport(view.report)
  const fate = isOpen ? (isTaken ? 'as it happened' : undefined) : describeEventOutcome({ outcome, skipped, isTaken })
  return (
    <li class={`${isOpen ? 'open' : outcome} ${isTaken ? 'taken' : ''}`}>
      <button
        type="button"
        class="choice"
        title={escapeControls(`${words}${fate === undefined ? '' : `: ${fate}`}`.slice(0, 500))}
        onClick={() => takeChoice(exploration, view.choices, choose)}
      >
        <span class="key" aria-hidden="true">
          {number <= NUMBERED ? number : ''}
        </span>
        <span class="outcome" aria-hidden="true">
          {isLivenessReport(view.report) ? '' : outcome === undefined ? '…' : OUTCOME_MARKS[outcome]}
        </span>
        <span class={`event ${tone}`}>{isolatedText(words)}</span>
        {fate !== undefined && (
          <span class="fate">
            <span aria-hidden="true">{shortOutcomeText(choice)}</span>
            <span class="unseen">{fate}</span>
          </span>
        )}
      </button>
      {!isTaken && hasRest && (
        <button
          type="button"
          class="then"
          title="Take it, then resume the original schedule"
          aria-label={`+ rest: take ${escapeControls(words.slice(0, 100))}, then resume the original schedule`}
          onClick={() => takeChoice(exploration, view.choices, choose, { thenResume: true })}
        >
          + rest
        </button>
      )}
    </li>
  )
}

/** Short note beside the mark that already shows the verdict. */
function shortOutcomeText({ isTaken, skipped = 0 }: OfferedEvent): string {
  if (isTaken) return 'as it happened'
  return skipped === 0 ? '' : `${skipped} skipped`
}

const OUTCOME_TEXTS = { violated: 'still violated', holds: 'the property holds', unknown: 'no verdict yet' }

export function describeEventOutcome({
  outcome,
  skipped,
  isTaken,
}: Pick<ReportChoice, 'outcome' | 'skipped'> & { isTaken: boolean }) {
  const outcomeText = isTaken ? 'as it happened' : OUTCOME_TEXTS[outcome]
  const steps = skipped === 1 ? 'step is' : 'steps are'
  return skipped === 0 ? outcomeText : `${outcomeText}; ${skipped} later ${steps} not possible any more`
}
