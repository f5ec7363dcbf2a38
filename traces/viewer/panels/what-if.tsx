/**
 * The "What if" tab: alternative events, branches and the explorer. Without a model, it shows precomputed alternatives.
 */

import { useRef } from 'preact/hooks'
import { isQuiescenceProperty, isReachability } from '../../../kernel/base/property-kinds/index.js'
import type { ReportChoice } from '../../report/index.js'
import { OUTCOME_MARKS } from '../../report/verdict.js'
import { restOf } from '../state/branches.js'
import { isolatedText } from '../text.js'
import { isLivenessReport, type TraceView } from '../view.js'
import { BranchList } from './branches.js'
import { ChoiceList, describeEventOutcome } from './choices.js'
import { Explorer } from './explorer.js'

export function WhatIf({ view }: { view: TraceView }) {
  const { model, comparison, busy } = view.exploration
  const isAlive = model.value !== undefined
  const ignoreRepeatedClick = useSingleClicks()
  return (
    <div
      class={`next ${isAlive ? 'alive' : ''}`}
      aria-busy={busy.value !== undefined}
      onClickCapture={ignoreRepeatedClick}
    >
      {comparison.value === undefined && (
        <>
          <Position view={view} />
          <ViolationShare view={view} />
          {isAlive ? (
            <ChoiceList view={view} />
          ) : (
            <ComputedChoices choices={view.report.alternatives?.choices[view.exploration.offeredAt.value]} />
          )}
          {isAlive && <BranchList view={view} />}
        </>
      )}
      {isAlive && <Explorer view={view} />}
    </div>
  )
}

/**
 * A click on an event, or on the button of a form, replaces what is under the pointer. So the second click of a double click must
 * not reach whatever is there by then.
 */
function useSingleClicks(): (event: MouseEvent) => void {
  const hasActed = useRef(false)
  return (event) => {
    if (event.detail <= 1) hasActed.current = (event.target as Element).closest('.choices button, form button') !== null
    else if (hasActed.current) {
      event.preventDefault()
      event.stopPropagation()
    }
  }
}

/** Shows whether the listed events replace the selected step or follow it. */
function Position({ view }: { view: TraceView }) {
  const { tree, branch, model, isReplacing } = view.exploration
  const step = view.exploration.offeredAt.value
  const chosen = view.step.value
  const isInstead = step < chosen
  const last = view.report.steps.length
  const hasRest = model.value === undefined || restOf(tree.value, branch.value, step).length > 0
  return (
    <div class="where">
      {isInstead ? (
        <h3>Instead of step {chosen}</h3>
      ) : (
        <h3>
          {step === 0 ? 'At the start' : `After step ${step}`}
          <small>{step < last ? `, instead of step ${step + 1}` : ', what can follow'}</small>
        </h3>
      )}
      {chosen > 0 && (
        <button
          type="button"
          onClick={() => {
            isReplacing.value = !isInstead
          }}
        >
          {isInstead ? 'After' : 'Instead of'} step {chosen}
        </button>
      )}
      {!isLivenessReport(view.report) && (
        <p class="aside">
          {isReachability(view.report.property) ? '✓: the goal is reached' : '✗ ✓: whether the property is violated'}{' '}
          {hasRest ? 'when the original schedule then resumes, as far as possible' : 'by then'}
          {isQuiescenceProperty(view.report.property) && '. A run that has not finished gets no verdict (?).'}
        </p>
      )}
    </div>
  )
}

function ComputedChoices({ choices }: { choices: readonly ReportChoice[] | null | undefined }) {
  if (choices === undefined) return <p class="aside">Not available: this page has no model.</p>
  return (
    <>
      {choices === null ? (
        <p class="aside">not computed this far from the end</p>
      ) : (
        <ul class="choices">
          {choices.map((choice) => (
            <ComputedChoice key={choice.words} choice={choice} />
          ))}
        </ul>
      )}
      <p class="aside">Precomputed: this page has no model.</p>
    </>
  )
}

function ComputedChoice({ choice: { words, outcome, skipped, isTaken } }: { choice: ReportChoice }) {
  return (
    <li class={`${outcome} ${isTaken ? 'taken' : ''}`}>
      <span class="outcome">{OUTCOME_MARKS[outcome]}</span> {isolatedText(words)}{' '}
      <span class="fate">{describeEventOutcome({ outcome, skipped, isTaken: isTaken === true })}</span>
    </li>
  )
}

function ViolationShare({ view }: { view: TraceView }) {
  const { exploration, report } = view
  const doom = report.alternatives?.doom
  const bad = doom?.bad[exploration.offeredAt.value]
  if (doom === undefined || bad === undefined) return null
  return (
    <p class="doom aside">
      From here {bad} of {doom.of} random continuations violate the property (a sample; each up to {doom.beyond} steps
      longer than this run).
    </p>
  )
}
