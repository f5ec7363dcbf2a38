/** Displays a function's source with its location and line numbers. */
import { useEffect, useState } from 'preact/hooks'
import { conditionText, type StepCode } from '../../code.js'
import { type CodePiece, codeLines } from '../../report/code.js'
import type { ReportSources, SourceFunction } from '../../report/index.js'
import { inflateBase64 } from '../payload.js'
import type { FunctionSource } from '../state/sources.js'
import { isolatedText } from '../text.js'

const ID = 'sources-gzip'

/** Returns the page's embedded sources: `undefined` while decompressing, null if there are none. */
export function useSources(): ReportSources | null | undefined {
  const [sources, setSources] = useState<ReportSources | null>()
  useEffect(() => {
    const compressed = document.getElementById(ID)?.textContent?.trim()
    if (compressed) void inflateBase64(compressed).then((text) => setSources(JSON.parse(text) as ReportSources))
    else setSources(null)
  }, [])
  return sources
}

/** `called` is the function's display name. */
export function Heading({ called, source }: { called: string; source: FunctionSource }) {
  return (
    <>
      <b>{isolatedText(called)}</b>{' '}
      {'file' in source && (
        <small>
          {isolatedText(source.file)}:{source.line}
        </small>
      )}
    </>
  )
}

/** `ran` is the code of the selected step, whose lines and conditions are marked. */
export function Code({ called, source, ran }: { called: string; source: FunctionSource; ran?: StepCode | undefined }) {
  if ('lacking' in source) return <p class="aside">The source is not shown: {isolatedText(source.lacking)}.</p>
  const lines = codeLines(source.text.replaceAll('\t', '  ').replaceAll('\r', ''))
  const edge = Math.min(...lines.filter((line) => line.length > 0).map(indentOf))
  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable */}
      <section class="code" tabIndex={0} aria-label={`Source of ${called}`} data-scrolls>
        <pre dir="ltr">
          {lines.map((line, i) => (
            <Line key={i} of={source} number={source.from + i} pieces={line} edge={edge} ran={ran} />
          ))}
        </pre>
      </section>
      {source.more !== undefined && <p class="aside">{source.more} more lines are not in the page.</p>}
    </>
  )
}

interface LineProps {
  readonly of: SourceFunction
  readonly number: number
  readonly pieces: readonly CodePiece[]
  /** Common indentation to strip, in columns. */
  readonly edge: number
  readonly ran: StepCode | undefined
}

function Line({ of: { file, line, last }, number, pieces, edge, ran }: LineProps) {
  const isAround = number < line || number > last
  const hasRun = !isAround && ran !== undefined && Object.hasOwn(ran.lines, file) && ran.lines[file]!.includes(number)
  const conditions = hasRun ? ran.conditions.filter((each) => each.file === file && each.line === number) : []
  const indent = Math.max(0, indentOf(pieces) - edge)
  // Wrapped lines get a hanging indent.
  const hanging = { paddingLeft: `${indent + 2}ch`, textIndent: `-${indent + 2}ch` }
  return (
    <span class={isAround ? 'line around' : hasRun ? 'line ran' : 'line'} data-line={number}>
      <code style={hanging}>
        {pieces.map(({ kind, text }, i) => {
          const cut = i === 0 ? text.slice(Math.min(edge, indentOf(pieces))) : text
          return kind === 'other' || kind === 'name' ? isolatedText(cut) : <i class={kind}>{isolatedText(cut)}</i>
        })}
        {conditions.map((condition, i) => (
          <small key={i} class="condition">
            {isolatedText(conditionText(condition))}
          </small>
        ))}
      </code>
    </span>
  )
}

const indentOf = ([first]: readonly CodePiece[]): number => /^ */.exec(first?.text ?? '')![0].length
