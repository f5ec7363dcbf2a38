/** The top panel: why the property is violated, and what to change. */
import { isReachability } from '../../../kernel/base/property-kinds/index.js'
import { citedSteps, partsToText, sentencesOf } from '../../explanation/index.js'
import type { Note } from '../../notes.js'
import { notesLabelled, reportReasons } from '../../report/headline.js'
import { isSatisfied } from '../../report/verdict.js'
import { isolatedText, Linked, StepLink } from '../text.js'
import { type TraceView, titleOfProperty } from '../view.js'
import { CycleDiagram, EdgeType } from './cycle.js'
import { OperationSteps } from './extent.js'
import { SideBySideButton } from './side-by-side-button.js'

export function AnswerPanel({ view }: { view: TraceView }) {
  return view.violatedAt === undefined ? <HoldsPanel view={view} /> : <Why view={view} />
}

function Why({ view }: { view: TraceView }) {
  const { evidence, ending, steps, lasso } = view.report
  const [change] = notesLabelled(view.report, 'CHANGE')
  const [settings] = notesLabelled(view.report, 'SETTINGS')
  const command = view.report.notes?.find(({ label }) => label === 'CHANGE')?.command
  const { notes = [] } = view.report
  const scope = notes.filter(({ label }) => label === 'SCOPE')
  const reasons = reportReasons({ ...view.report, notes: notes.filter((note) => !scope.includes(note)) })
  const last = view.violatedAt ?? steps.length
  // The labels of the edges mean something only beside the sentences that `EdgeType` marks with them.
  const cycle = evidence?.cycle?.edges.every(({ text }) => text !== '') ? evidence.cycle : undefined
  return (
    <section class="answer" aria-labelledby="why-title">
      <div class="why">
        <h2 id="why-title">Why</h2>
        <div class="prose">
          {reasons.map((parts, i) => {
            const text = partsToText(parts)
            return (
              <p key={i} class={/^\s*\d+\. /.test(text) ? 'numbered' : /^\s/.test(text) ? 'indented' : ''}>
                <Linked view={view} parts={parts} /> <EdgeType cycle={evidence?.cycle} text={text} />
              </p>
            )
          })}
          {(lasso !== undefined || !citedSteps(reasons.map((parts) => ({ parts }))).includes(last)) && (
            <p class="ending bad">
              ✗ {isolatedText(ending)} (<StepLink view={view} step={last} lead="step " />)
            </p>
          )}
        </div>
        <div class="evidence">
          {cycle !== undefined && (
            <>
              <h3>Each must come before the next</h3>
              <CycleDiagram view={view} cycle={cycle} />
            </>
          )}
          <InvolvedOperations view={view} />
        </div>
      </div>
      <div class="remedy">
        <Scope notes={scope} />
        {change !== undefined && (
          <div class="change">
            <h2>Fix</h2>
            <div class="prose">
              <p>
                <Linked view={view} parts={change} />
              </p>
            </div>
            {command !== undefined && <code class="command">{isolatedText(command)}</code>}
            <SideBySideButton view={view} />
          </div>
        )}
        {settings !== undefined && <p class="aside settings">Settings: {isolatedText(partsToText(settings))}</p>}
      </div>
    </section>
  )
}

/** What a failure in a generated world needs. It precedes the fix, since the design may not be meant for that world. */
function Scope({ notes: [needs, ...limits] }: { notes: readonly Note[] }) {
  if (needs === undefined) return null
  return (
    <div class="scope">
      <h2>Scope</h2>
      <div class="prose">
        <p>{isolatedText(needs.text)}</p>
      </div>
      <code class="command" title="Checks the model there">
        {isolatedText(needs.command ?? '')}
      </code>
      {limits.map(({ text }) => (
        <p key={text} class="aside">
          {isolatedText(text)}
        </p>
      ))}
    </div>
  )
}

/** The panel for a witness, or for a branch on which the property holds so far. */
function HoldsPanel({ view }: { view: TraceView }) {
  const { report, exploration } = view
  const others = exploration.reportedPath.value.violated.map(({ property }) => titleOfProperty(view, property))
  return (
    <section class="answer" aria-labelledby="why-title">
      <div class="why">
        <h2 id="why-title">Why</h2>
        <div class="prose">
          {sentencesOf(report).map(({ parts }, i) => (
            <p key={i}>
              <Linked view={view} parts={parts} />
            </p>
          ))}
          {others.length > 0 && <p class="bad">✗ {isolatedText(others.join(', '))}</p>}
          {isSatisfied(report) && !isReachability(report.property) && (
            <p>This is one schedule; it proves nothing about others.</p>
          )}
        </div>
      </div>
    </section>
  )
}

/** Lists the invalid operations and those that they contradict, for evidence without a cycle. */
function InvolvedOperations({ view }: { view: TraceView }) {
  const { evidence, operations, lanes } = view.report
  const { stuck = [], marked = [] } = evidence ?? {}
  if (evidence?.cycle !== undefined || evidence?.points !== undefined || stuck.length + marked.length === 0) return null
  const line = (index: number, why: string | undefined) => {
    const operation = operations[index]
    if (operation === undefined) return null
    const { call, end, lane } = operation
    return (
      <li key={index} class={why === undefined ? 'marked' : 'stuck'}>
        <b>{isolatedText(lanes[lane]?.name ?? '')}</b> {isolatedText(call)}{' '}
        {end === undefined ? '' : isolatedText(end.result)} <OperationSteps view={view} operation={index} />
        {why !== undefined && <span class="fate"> {isolatedText(why)}</span>}
      </li>
    )
  }
  return (
    <>
      <h3>Operations</h3>
      <ul class="involved">
        {stuck.map(({ operation, why }) => line(operation, why))}
        {marked.map((operation) => line(operation, undefined))}
      </ul>
    </>
  )
}
