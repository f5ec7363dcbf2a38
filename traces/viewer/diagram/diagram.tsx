/** The space-time diagram with step captions. Rows are virtualised: only the visible ones are rendered. */
import { type ReadonlySignal, useSignal } from '@preact/signals'
import { type ComponentChild, h } from 'preact'
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks'
import { merelyEndsRun } from '../../notes.js'
import { SUMMARY, WORDS_PADDING } from '../../picture/geometry.js'
import {
  captionOf,
  diagramMarks,
  type Emphasis,
  type FoldedRow,
  fitEventText,
  fitSummaryItems,
  Geometry,
  GUTTER,
  HATCHES,
  type Ink,
  isStrong,
  LABEL_FONT,
  LEGEND_HEIGHT,
  legendOf,
  type Mark,
} from '../../picture/index.js'
import { proseWidth } from '../../picture/widths.js'
import { escapeControls } from '../state/words.js'
import { isolatedText } from '../text.js'
import { goTo, type TraceView } from '../view.js'
import { foldingOf } from './folding.js'
import { FoldingButtons } from './folding-buttons.js'
import { Heads } from './heads.js'
import { remarksOn } from './remarks.js'
import { revealInWindow, scrollRowIntoView, stickyHeight } from './scrolling.js'

const MARGIN_ROWS = 6

export function Diagram({ view }: { view: TraceView }) {
  const scroller = useRef<HTMLDivElement>(null)
  const [size, setSize] = useState({ width: 700, height: 600, around: 84 })
  // Only the rows read this signal, so scrolling re-renders nothing else.
  const scrolled = useSignal(0)
  const { report } = view
  const step = view.step.value
  const { showsCausalPastOnly, isIdleHidden } = view.folding.value
  // Without folding, the selected step does not affect the layout, so keep it out of the memo key.
  const chosen = showsCausalPastOnly ? step : 0
  const folding = useMemo(
    () => foldingOf(report, { showsCausalPastOnly, isIdleHidden }, chosen),
    [report, showsCausalPastOnly, isIdleHidden, chosen],
  )
  // Do not stretch rows in the side-by-side view, where the two runs would get different heights.
  const spare = view.isSideBySide.value ? 0 : size.height - size.around
  const geometry = useMemo(
    () => new Geometry(report, folding, { width: size.width, height: spare, mayStack: true }),
    [report, folding, size.width, spare],
  )
  const { row } = geometry
  const { cited, violatedAt } = view
  const end = report.isWitness ? report.steps.length : violatedAt
  const named = useMemo(
    () => (cited.length === 0 || end === undefined ? undefined : new Set([...cited, end])),
    [cited, end],
  )
  const emphasis: Emphasis = {
    ...(named === undefined ? {} : { named }),
    chosen: step,
    followed: view.followed.value ?? report.steps[step - 1]?.message,
    branchedAt: view.forks[0]?.at,
  }

  useLayoutEffect(() => {
    const element = scroller.current
    if (element === null) return
    const measure = () =>
      setSize({ width: element.clientWidth, height: element.clientHeight, around: stickyHeight(element) })
    measure()
    const observer = new ResizeObserver(measure)
    observer.observe(element)
    return () => observer.disconnect()
  }, [])

  const isSideBySide = view.isSideBySide.value
  useLayoutEffect(() => {
    const element = scroller.current
    if (element === null) return
    // The first layout has only a guess of the size.
    if (!isSideBySide && size.width === element.clientWidth) revealInWindow(element, folding.rowOf(step), geometry)
    else scrollRowIntoView(element, folding.rowOf(step), geometry)
  }, [step, row, size.width, size.height, folding, isSideBySide])

  return (
    <div class="panel diagram">
      <section
        class="scroller"
        ref={scroller}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable
        tabIndex={0}
        aria-label="Space-time diagram: steps, from the first to the last"
        data-scrolls
        onScroll={({ currentTarget }) => {
          scrolled.value = currentTarget.scrollTop
        }}
      >
        <Heads view={view} geometry={geometry} />
        <Rows
          view={view}
          geometry={geometry}
          emphasis={emphasis}
          scrolled={scrolled}
          height={size.height}
          around={size.around}
        />
        <div class="foot">
          <Legend view={view} />
          <FoldingButtons view={view} folding={folding} />
        </div>
      </section>
    </div>
  )
}

interface RowsProps {
  readonly view: TraceView
  readonly geometry: Geometry
  readonly emphasis: Emphasis
  readonly scrolled: ReadonlySignal<number>
  /** Viewport height in pixels. */
  readonly height: number
  /** The part of `height` that the header and footer cover. */
  readonly around: number
}

function Rows({ view, geometry, emphasis, scrolled: { value: scrolled }, height, around }: RowsProps) {
  const { folding, row } = geometry
  const margin = useMargin(scrolled, height)
  const rows = folding.rows.slice(
    Math.max(0, Math.floor(scrolled / row) - margin),
    Math.ceil((scrolled + height) / row) + margin + 1,
  )
  const [first, last] = [rows[0]?.from ?? 0, rows.at(-1)?.to ?? 0]
  // Padded so that the scroll range ends at the top of a row.
  const overflow = geometry.height - (height - around)
  const padding = overflow <= 0 ? 0 : Math.ceil(overflow / row) * row - overflow
  return (
    <div
      class={`rows ${geometry.isStacked ? 'stacked' : ''} ${geometry.summaryLines > 1 ? 'wrapping' : ''}`}
      style={{
        height: `${geometry.height + padding}px`,
        width: `${geometry.width}px`,
        '--summary-lines': geometry.summaryLines,
      }}
    >
      {rows.map((each) =>
        each.isFolded ? (
          <FoldedSteps key={`folded ${each.from}`} view={view} row={each} geometry={geometry} />
        ) : (
          <Row
            key={each.from}
            view={view}
            number={each.from}
            geometry={geometry}
            isStrong={isStrong(emphasis, each.from)}
          />
        ),
      )}
      <Drawing view={view} geometry={geometry} emphasis={emphasis} first={first} last={last} />
    </div>
  )
}

const SCROLL_IDLE_MS = 100

/**
 * Drops the extra rows while the scrollbar is dragged, since each frame replaces all rows. They return once scrolling
 * settles.
 */
function useMargin(scrolled: number, height: number): number {
  const before = useRef(scrolled)
  const [, settle] = useState({})
  const isLeap = Math.abs(scrolled - before.current) > height
  before.current = scrolled
  useLayoutEffect(() => {
    if (!isLeap) return
    const timer = setTimeout(() => settle({}), SCROLL_IDLE_MS)
    return () => clearTimeout(timer)
  })
  return isLeap ? 0 : MARGIN_ROWS
}

interface RowProps {
  readonly view: TraceView
  readonly number: number
  readonly geometry: Geometry
  readonly isStrong: boolean
}

function Row({ view, number, geometry, isStrong }: RowProps) {
  const { report } = view
  const step = report.steps[number - 1]
  const isViolated = number === view.violatedAt
  const branchedAt = view.forks[0]?.at
  const isBranch = branchedAt !== undefined && number > branchedAt
  const marks = [
    number === view.step.value ? 'chosen' : '',
    view.base.value === number ? 'base' : '',
    isViolated ? 'violated' : '',
    view.cited.includes(number) ? 'cited' : '',
    view.found.value.includes(number) ? 'found' : '',
    isBranch ? 'branched' : '',
    number === view.divergesAt ? 'parting' : '',
    isStrong ? '' : 'lighter',
    step?.tone ?? 'plain',
  ]
  return (
    <button
      type="button"
      class={`row ${marks.join(' ')}`}
      style={{ top: `${geometry.top(number)}px`, height: `${geometry.row}px` }}
      aria-current={number === view.step.value ? 'step' : undefined}
      onClick={() => {
        goTo(view, number)
        view.exploration.isReplacing.value = true
      }}
    >
      <span class="number" style={{ width: `${GUTTER}px` }}>
        {isViolated && !merelyEndsRun(view.report, number) ? '✗ ' : view.cited.includes(number) ? '▸ ' : ''}
        {number}
      </span>
      <span
        class="words"
        style={{ left: `${geometry.wordsLeft + 6}px`, width: `${geometry.wordsWidth - WORDS_PADDING}px` }}
      >
        {step === undefined ? (
          <b>the start</b>
        ) : (
          <StepText view={view} number={number} geometry={geometry} isStrong={isStrong} />
        )}
      </span>
    </button>
  )
}

/** One row for folded steps that are irrelevant to the violation. Clicking it selects the first. */
function FoldedSteps({ view, row: { from, to }, geometry }: { view: TraceView; row: FoldedRow; geometry: Geometry }) {
  const count = to - from + 1
  return (
    <button
      type="button"
      class="row folded"
      style={{ top: `${geometry.top(from)}px`, height: `${geometry.row}px` }}
      onClick={() => goTo(view, from)}
      title="Step through the folded steps"
    >
      <span class="number" style={{ width: `${GUTTER}px` }}>
        ⋮
      </span>
      <span
        class="words"
        style={{ left: `${geometry.wordsLeft + 6}px`, width: `${geometry.wordsWidth - WORDS_PADDING}px` }}
      >
        ⋮ {count} {count === 1 ? 'step' : 'steps'} folded
      </span>
    </button>
  )
}

/** Font sizes in pixels: the event, and a highlighted event. */
const [SIZE, BOLD_SIZE] = [13, 14]
/** The padding, border and margin of a remark, in pixels. */
const CHIP_PADDING = 20

/** The event, with its summary below. Without a summary, the event may use both lines. */
function StepText({ view, number, geometry, isStrong }: RowProps) {
  const width = geometry.wordsWidth - WORDS_PADDING
  const words = captionOf(view.report, view.lines, number, view.violatedAt)
  const remarks = remarksOn(view).filter(({ step }) => step === number)
  const limit = remarks.reduce(
    (left, { text }) => left - proseWidth(text, BOLD_SIZE) - CHIP_PADDING,
    words.summary.length === 0 ? 1.8 * width : width,
  )
  const event = fitEventText(words, isStrong ? BOLD_SIZE : SIZE, limit)
  const summary = fitSummaryItems(words, event, SUMMARY.size, width * geometry.summaryLines)
  const isAlone = summary.length === 0
  return (
    <>
      <span class={`event ${isAlone ? 'alone' : ''}`}>
        {remarks.map(({ text }) => (
          <span key={text} class="chip">
            {text}
          </span>
        ))}
        {isolatedText(event)}
      </span>
      {!isAlone && (
        <span class="effects">
          {summary.map(({ text, kind }, i) => (
            <span key={i} class={kind}>
              {isolatedText(text)}
            </span>
          ))}
        </span>
      )}
    </>
  )
}

interface DrawingProps {
  readonly view: TraceView
  readonly geometry: Geometry
  readonly emphasis: Emphasis
  readonly first: number
  readonly last: number
}

function Drawing({ view, geometry, emphasis, first, last }: DrawingProps) {
  const top = geometry.top(first)
  const height = geometry.bottom(last) - top
  return (
    <svg
      class="drawing"
      aria-hidden="true"
      style={{ left: `${GUTTER}px`, top: `${top}px` }}
      width={geometry.lanesWidth}
      height={height}
      viewBox={`0 ${top} ${geometry.lanesWidth} ${height}`}
      {...LABEL_FONT}
    >
      {markElement(HATCHES)}
      {diagramMarks(geometry, view.lines, emphasis, first, last).map(markElement)}
    </svg>
  )
}

function Legend({ view }: { view: TraceView }) {
  return (
    <div class="legend" aria-hidden="true">
      {legendOf(view.report, view.lines).map(({ text, width, marks }) => (
        <span key={text}>
          <svg aria-hidden="true" width={width} height={LEGEND_HEIGHT}>
            {marks.map(markElement)}
          </svg>
          {escapeControls(text)}
        </span>
      ))}
      {view.cited.length > 0 && <span>▸ see Why</span>}
    </div>
  )
}

const paint = (ink: Ink): string => (ink.startsWith('hatch-') ? `url(#${ink})` : `var(--${ink})`)

/** Converts a mark to an SVG element that uses the page's CSS colours. */
function markElement(
  { name, key, class: of, fill, stroke, attributes, text, parts }: Mark,
  index?: number,
): ComponentChild {
  const properties = {
    ...attributes,
    key: key ?? index,
    ...(of === undefined ? {} : { class: of }),
    ...(fill === undefined ? {} : { fill: paint(fill) }),
    ...(stroke === undefined ? {} : { stroke: paint(stroke) }),
  }
  return h(name, properties, text === undefined ? parts?.map(markElement) : escapeControls(text))
}
