/** The page for recorded histories. */

import { effect } from '@preact/signals'
import { useEffect, useMemo } from 'preact/hooks'
import type { HistoryPage } from '../../../../checkers/history/page/index.js'
import { toggle } from '../../events.js'
import type { Sign } from '../../help-dialog.js'
import { isolatedText } from '../../text.js'
import { type PageFrame, PageLayout, type Shortcut, VERDICT_MARKS, VerdictMark } from '../frame.js'
import { wordsOf } from './bar.js'
import { Levels } from './levels.js'
import { HistoryPicture } from './picture.js'
import { relevantOperations } from './scene.js'
import { OperationTable } from './table.js'
import { Timeline } from './timeline.js'
import { chooseFile, choosePart, type HistoryView, historyViewOf, move, selectNextRelevant } from './view.js'
import { Why } from './why.js'
import { OperationLines } from './words.js'

export function HistoryScreen({ page, frame }: { page: HistoryPage; frame: PageFrame }) {
  const view = useMemo(() => historyViewOf(page), [page])
  useEffect(() => syncWithUrl(view, frame, window), [view, frame])
  const { file, verdict, story: headline, facts, notes, levels, drawn } = view.file.value
  return (
    <PageLayout
      frame={frame}
      verdict={verdict}
      title={isolatedText(headline)}
      target={file}
      facts={facts}
      keys={keysOf(view)}
      signs={SIGNS}
    >
      <Controls view={view} />
      <main class="recorded">
        <section class="panel history" aria-labelledby="history-title">
          <h2 id="history-title">
            History <small>{drawn === undefined ? '' : hintOf(view)}</small>
          </h2>
          {drawn?.operations.length === 0 ? (
            <p>This history has no operations, so there is nothing to draw or check.</p>
          ) : (
            <>
              {drawn !== undefined &&
                (frame.isTable.value ? (
                  <OperationTable view={view} drawn={drawn} />
                ) : (
                  <HistoryPicture view={view} scene={view.scene.value!} />
                ))}
              <SelectedOperation view={view} />
            </>
          )}
        </section>
        <Why view={view} />
        {drawn?.timeline !== undefined && (
          <Timeline view={view} timeline={drawn.timeline} isTable={frame.isTable.value} />
        )}
        {levels !== undefined && <Levels levels={levels} isTable={frame.isTable.value} />}
        {notes !== undefined && (
          <section class="panel" aria-labelledby="notes-title">
            <h2 id="notes-title">Notes</h2>
            <ul>
              {notes.map((note) => (
                <li key={note}>{isolatedText(note)}</li>
              ))}
            </ul>
          </section>
        )}
      </main>
    </PageLayout>
  )
}

function hintOf(view: HistoryView): string {
  const part = view.part.value
  const drawn = view.file.value.drawn!
  const inPicture = view.scene.value!.ids.length
  return [
    inPicture === drawn.total
      ? `${drawn.total.toLocaleString('en')} ${drawn.total === 1 ? 'operation' : 'operations'}`
      : `${inPicture.toLocaleString('en')} of ${drawn.total.toLocaleString('en')} operations`,
    ...((part?.points?.length ?? 0) > 0 ? ['◆ linearization point'] : []),
    ...((part?.stuck?.length ?? 0) > 0 ? ['hatched: without one'] : []),
    ...(drawn.faults.length > 0 ? ['bands: injected faults'] : []),
  ].join(' · ')
}

function SelectedOperation({ view }: { view: HistoryView }) {
  const { drawn } = view.file.value
  const at = view.chosen.value
  const operation = at === undefined ? undefined : drawn?.operations[at]
  const stuck = view.part.value?.stuck?.find((each) => each.operation === at)
  return (
    <p class="chosen-words" aria-live="polite">
      {operation === undefined ? (
        'No operation is selected. Press → to select one.'
      ) : (
        <>
          <b>{isolatedText(drawn!.lanes[operation.lane]!)}</b>{' '}
          <span class="value">{isolatedText(wordsOf(operation))}</span> <OperationLines view={view} operation={at} />
          {stuck !== undefined && <span class="bad"> ✗ {isolatedText(stuck.why)}</span>}
        </>
      )}
    </p>
  )
}

function Controls({ view }: { view: HistoryView }) {
  const { files } = view.page
  const { drawn } = view.file.value
  const isEmpty = drawn?.operations.length === 0
  if (isEmpty && files.length === 1) return null
  return (
    <section class="controls" aria-label="Controls">
      {files.length > 1 && (
        <label>
          File{' '}
          <select
            value={String(view.fileIndex.value)}
            onChange={({ currentTarget }) => chooseFile(view, Number(currentTarget.value))}
          >
            {files.map(({ file, verdict }, i) => (
              <option key={i} value={String(i)}>
                {VERDICT_MARKS[verdict][1]} {file.slice(-80)}
              </option>
            ))}
          </select>
        </label>
      )}
      <div class="buttons">
        <button
          type="button"
          title="Previous operation (←)"
          aria-label="Previous operation"
          onClick={() => move(view, -1, 0)}
        >
          ←
        </button>
        <button type="button" title="Next operation (→)" aria-label="Next operation" onClick={() => move(view, 1, 0)}>
          →
        </button>
      </div>
      <Contradictions view={view} />
      <div class="buttons">
        <button type="button" title="Zoom in (+)" aria-label="Zoom in" onClick={() => zoomBy(view, 1.5)}>
          +
        </button>
        <button type="button" title="Zoom out (-)" aria-label="Zoom out" onClick={() => zoomBy(view, 1 / 1.5)}>
          −
        </button>
        {relevantOperations(view.part.value).length > 0 && (
          <button
            type="button"
            aria-pressed={view.isFocused.value}
            title="Show only the relevant operations, or all (e)"
            onClick={() => toggle(view.isFocused)}
          >
            Relevant only
          </button>
        )}
        {drawn?.times !== undefined && (
          <button
            type="button"
            aria-pressed={view.axis.value === 'time'}
            title="Scale by time, or by event order (o)"
            onClick={() => switchAxis(view)}
          >
            By time
          </button>
        )}
      </div>
      {files.length > 1 && (
        <span class="count">
          {(['invalid', 'unknown', 'valid'] as const).map((verdict) => (
            <span key={verdict}>
              <VerdictMark verdict={verdict} /> {files.filter((each) => each.verdict === verdict).length}{' '}
            </span>
          ))}
        </span>
      )}
    </section>
  )
}

function Contradictions({ view }: { view: HistoryView }) {
  const all = relevantOperations(view.part.value)
  if (all.length === 0) return null
  const at = all.indexOf(view.chosen.value ?? -1)
  return (
    <div class="buttons">
      <button type="button" title="Next contradicting operation (w)" onClick={() => selectNextRelevant(view, 1)}>
        Next contradiction
      </button>
      <span class="count">
        {at < 0 ? '' : `${at + 1} of `}
        {all.length}
      </span>
    </div>
  )
}

const [ZOOM_MIN, ZOOM_MAX] = [0.3, 200]

function zoomBy(view: HistoryView, factor: number): void {
  view.zoom.value = Math.max(ZOOM_MIN, Math.min(ZOOM_MAX, view.zoom.value * factor))
}

function switchAxis(view: HistoryView): void {
  if (view.file.value.drawn?.times !== undefined) view.axis.value = view.axis.value === 'time' ? 'order' : 'time'
}

function keysOf(view: HistoryView): Shortcut[] {
  const last = (view.file.value.drawn?.operations.length ?? 1) - 1
  const choose = (operation: number) => () => {
    view.chosen.value = operation
  }
  return [
    { keys: ['ArrowRight', 'j'], description: 'next operation', act: () => move(view, 1, 0) },
    { keys: ['ArrowLeft', 'k'], description: 'previous operation', act: () => move(view, -1, 0) },
    { keys: ['ArrowDown'], description: 'into the lane below', act: () => move(view, 0, 1) },
    { keys: ['ArrowUp'], description: 'into the lane above', act: () => move(view, 0, -1) },
    { keys: ['Home'], description: 'the first operation', act: choose(0) },
    { keys: ['End'], description: 'the last operation', act: choose(last) },
    { keys: ['w', 'n'], description: 'next contradicting operation', act: () => selectNextRelevant(view, 1) },
    { keys: ['W', 'N'], description: 'previous contradicting operation', act: () => selectNextRelevant(view, -1) },
    { keys: ['p'], description: 'next finding', act: () => nextPart(view) },
    { keys: [']'], description: 'next file', act: () => chooseFile(view, view.fileIndex.value + 1) },
    { keys: ['['], description: 'previous file', act: () => chooseFile(view, view.fileIndex.value - 1) },
    { keys: ['e'], description: 'only the relevant operations, or all', act: () => toggle(view.isFocused) },
    { keys: ['+', '='], description: 'zoom in', act: () => zoomBy(view, 1.5) },
    { keys: ['-'], description: 'zoom out', act: () => zoomBy(view, 1 / 1.5) },
    { keys: ['o'], description: 'scale by time, or by event order', act: () => switchAxis(view) },
  ]
}

function nextPart(view: HistoryView): void {
  const { length } = view.file.value.parts
  if (length > 0) choosePart(view, (view.partIndex.value + 1) % length)
}

const SIGNS: readonly Sign[] = [
  ['▬', 'an operation, from invocation to response'],
  ['▭', 'a failed operation: it had no effect'],
  ['▬┄', 'outcome unknown'],
  ['◆', 'linearization point, in the longest partial linearization'],
  ['▨', 'an operation without a linearization point'],
  ['░', 'a band across all lanes: an injected fault'],
  ['⋯', 'operations that are left out of the picture'],
  ['ww wr rw', 'an edge of the cycle: overwrote it; read it; read what it overwrote'],
]

/** Stores the selection in the URL fragment, so that a link restores it: `#file=2&part=1&operation=7&table`. */
function syncWithUrl(view: HistoryView, frame: PageFrame, window: Window): () => void {
  restore(view, frame, window.location.hash)
  const listen = () => restore(view, frame, window.location.hash)
  window.addEventListener('hashchange', listen)
  const end = effect(() => {
    const chosen = view.chosen.value
    const words = [
      ...(view.fileIndex.value === 0 ? [] : [`file=${view.fileIndex.value + 1}`]),
      ...(view.partIndex.value === 0 ? [] : [`part=${view.partIndex.value + 1}`]),
      ...(chosen === undefined ? [] : [`operation=${chosen}`]),
      ...(frame.isTable.value ? ['table'] : []),
    ]
    const hash = words.length === 0 ? '' : `#${words.join('&')}`
    if (hash !== window.location.hash) window.history.replaceState(null, '', hash || window.location.pathname)
  })
  return () => {
    end()
    window.removeEventListener('hashchange', listen)
  }
}

function restore(view: HistoryView, frame: PageFrame, hash: string): void {
  if (hash.length < 2) return
  const wanted = new URLSearchParams(hash.slice(1))
  const number = (name: string) => {
    const value = Number(wanted.get(name) ?? Number.NaN)
    return Number.isSafeInteger(value) ? value : undefined
  }
  const file = number('file') ?? 1
  if (file - 1 !== view.fileIndex.value) chooseFile(view, file - 1)
  const part = number('part') ?? 1
  if (part - 1 !== view.partIndex.value) choosePart(view, part - 1)
  const operation = number('operation')
  if (operation !== undefined && view.file.value.drawn?.operations[operation] !== undefined)
    view.chosen.value = operation
  frame.isTable.value = wanted.has('table')
}
