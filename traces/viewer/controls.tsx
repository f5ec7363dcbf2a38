/** Step navigation: buttons, a slider with a strip of fault markers, and the search field. */
import { useLayoutEffect, useRef } from 'preact/hooks'
import { goTo, nextAround, type TraceView } from './view.js'

export function Controls({ view }: { view: TraceView }) {
  const { report, step } = view
  const last = report.steps.length
  const doom = report.alternatives?.doom
  return (
    <nav class="controls" aria-label="Steps">
      <div class="buttons">
        <Button view={view} to={0} label="To the start" sign="|◀" />
        <Button view={view} to={step.value - 1} label="Previous step" sign="◀" />
        <Button view={view} to={step.value + 1} label="Next step" sign="▶" />
        <Button view={view} to={last} label="To the last step" sign="▶|" />
      </div>
      <div
        class="scrubber"
        title={
          doom === undefined
            ? undefined
            : `red: how many of ${doom.of} random continuations from each step violate the property (a sample)`
        }
      >
        <Strip view={view} />
        <input
          type="range"
          min={0}
          max={last}
          value={step.value}
          aria-label="Step"
          aria-valuetext={`step ${step.value} of ${last}`}
          onInput={({ currentTarget }) => goTo(view, Number(currentTarget.value))}
        />
      </div>
      <output class="position">
        step <b>{step.value}</b> of {last}
      </output>
      <Search view={view} />
      {doom !== undefined && <small class="odds">Red bars: how often random runs from that step fail</small>}
    </nav>
  )
}

function Button({ view, to, label, sign }: { view: TraceView; to: number; label: string; sign: string }) {
  const isDisabled = Math.max(0, Math.min(view.report.steps.length, to)) === view.step.value
  return (
    <button type="button" aria-label={label} title={label} aria-disabled={isDisabled} onClick={() => goTo(view, to)}>
      <span aria-hidden="true">{sign}</span>
    </button>
  )
}

/** Maximum number of markers. More would be indistinguishable. */
const MARKS_MAX = 400

/** Marks the faults, timeouts and cited steps, and the sampled share of violating continuations if known. */
function Strip({ view }: { view: TraceView }) {
  const { report, faults, cited, found, step } = view
  const last = Math.max(1, report.steps.length)
  const at = (number: number) => (number / last) * 1000
  // Use one path for all markers: hundreds of elements would be repainted on every frame.
  const ticks = (numbers: readonly number[], y: number, width: number, height: number) =>
    thinMarks(numbers)
      .map((number) => `M${(at(number) - width / 2).toFixed(1)},${y}h${width}v${height}h${-width}z`)
      .join('')
  const doom = report.alternatives?.doom
  return (
    <svg class="strip" viewBox="0 0 1000 26" preserveAspectRatio="none" aria-hidden="true">
      {doom?.bad.map((bad, i) => {
        const height = (14 * bad) / doom.of
        return <rect key={i} class="doom" x={at(i - 0.4)} width={at(0.8)} y={15 - height} height={height} />
      })}
      <line class="base" x1={0} x2={1000} y1={20} y2={20} />
      <path class="fault" d={ticks(faults, 15, 5, 10)} />
      <path class="cited" d={ticks(cited, 17, 4, 6)} />
      <path class="found" d={ticks(found.value, 22, 4, 4)} />
      <line class="now" x1={at(step.value)} x2={at(step.value)} y1={0} y2={26} />
    </svg>
  )
}

function thinMarks(numbers: readonly number[]): readonly number[] {
  const every = Math.ceil(numbers.length / MARKS_MAX)
  return every <= 1 ? numbers : numbers.filter((_, i) => i % every === 0)
}

function Search({ view }: { view: TraceView }) {
  const field = useRef<HTMLInputElement>(null)
  const { isSearching, query, found, step } = view
  useLayoutEffect(() => {
    if (isSearching.value) field.current?.focus()
    else field.current?.blur()
  }, [isSearching.value])
  const count = found.value.length
  return (
    <search class="search">
      <input
        ref={field}
        type="search"
        placeholder="Search steps (/)"
        aria-label="Search the step descriptions"
        value={query.value}
        onFocus={() => {
          isSearching.value = true
        }}
        onBlur={() => {
          isSearching.value = false
        }}
        onInput={({ currentTarget }) => {
          query.value = currentTarget.value
        }}
        onKeyDown={({ key, shiftKey }) => {
          if (key === 'Enter') goTo(view, nextAround(found.value, step.value, shiftKey ? -1 : 1))
        }}
      />
      <output>{query.value === '' ? '' : `${count} ${count === 1 ? 'step' : 'steps'}`}</output>
    </search>
  )
}
