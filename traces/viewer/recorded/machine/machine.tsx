/** The page for a plain machine's run: the steps, and the state after the selected one with its changes. */

import { type Signal, signal } from '@preact/signals'
import { useEffect, useMemo } from 'preact/hooks'
import { actionWords } from '../../../machine/action-words.js'
import { movesBetween, withoutBlockOffsets, withoutPositions } from '../../../machine/positions.js'
import type { MachinePage } from '../../../report/space.js'
import { SCRIPT_WORDS } from '../../../script-words.js'
import type { Sign } from '../../help-dialog.js'
import { Code, Heading, useSources } from '../../panels/code.js'
import { ChangeList, ValueOutline } from '../../panels/value.js'
import { type Difference, differences } from '../../state/diff.js'
import { sourcesAt } from '../../state/sources.js'
import { type Tree, treeOf } from '../../state/tree.js'
import { DataTable, Scroller } from '../../tables.js'
import { isolatedText } from '../../text.js'
import { type PageFrame, PageLayout, type Shortcut } from '../frame.js'

const SCRIPT_VERDICTS = { followed: 'valid', impossible: 'invalid', undecided: 'unknown' } as const

export function MachineScreen({ page, frame }: { page: MachinePage; frame: PageFrame }) {
  const step = useMemo(() => signal(page.steps.length - 1), [page])
  const trees = useMemo(() => page.steps.map(({ state }) => treeOf(withoutBlockOffsets(state))), [page])
  const data = useMemo(() => page.steps.map(({ state }) => treeOf(withoutPositions(state))), [page])
  useEffect(() => restoreStep(step, page), [step, page])
  // The playground marks the code of the selected step in its editor.
  const { faultlineOnStep } = globalThis as { readonly faultlineOnStep?: (step: number) => void }
  useEffect(() => faultlineOnStep?.(step.value), [step.value])
  const last = page.steps.length - 1
  const goTo = (to: number) => () => {
    step.value = Math.max(0, Math.min(last, to))
    window.history.replaceState(null, '', `#step=${step.value}`)
  }
  const keys: Shortcut[] = [
    { keys: ['ArrowRight', 'ArrowDown', 'j'], description: 'next step', act: () => goTo(step.value + 1)() },
    { keys: ['ArrowLeft', 'ArrowUp', 'k'], description: 'previous step', act: () => goTo(step.value - 1)() },
    { keys: ['Home'], description: 'the start', act: goTo(0) },
    { keys: ['End'], description: 'the last step', act: goTo(last) },
  ]
  const { property, machine, facts, why, lasso, script, isWitness } = page
  const isViolation = property !== undefined && script === undefined && !isWitness
  return (
    <PageLayout
      frame={frame}
      verdict={script ? SCRIPT_VERDICTS[script] : isViolation ? 'invalid' : undefined}
      title={
        property === undefined ? (
          'Trace of states'
        ) : (
          <>
            {isolatedText(property.name)}{' '}
            <small>
              ({isolatedText(property.kind)}){' '}
              {script ? SCRIPT_WORDS[script].verdict : isWitness ? 'is reached' : 'is violated'}
            </small>
          </>
        )
      }
      target={machine}
      facts={facts}
      keys={keys}
      signs={isViolation ? SIGNS : SIGNS.slice(0, -1)}
    >
      <main class="recorded machine">
        <section class="panel history" aria-labelledby="steps-title">
          <h2 id="steps-title">
            Steps{' '}
            {lasso !== undefined && (
              <small>
                {lasso.start === last
                  ? 'it stays in the last state forever'
                  : `what follows step ${lasso.start} repeats forever`}
              </small>
            )}
          </h2>
          <Scroller label="Steps in their order">
            <DataTable heads={['Step', 'Action', frame.isTable.value ? 'State' : 'What changes']}>
              {visibleRows(page.steps.length, step.value).map((i) => (
                <tr
                  key={i}
                  class={`${i === step.value ? 'chosen' : ''} ${lasso !== undefined && i > lasso.start ? 'again' : ''}`}
                  aria-current={i === step.value ? 'step' : undefined}
                >
                  <th scope="row">
                    <button type="button" onClick={goTo(i)}>
                      {i}
                    </button>
                  </th>
                  <td class="value">{isolatedText(actionWords(page.steps[i]!.action ?? 'start'))}</td>
                  <td>
                    {frame.isTable.value || i === 0 ? (
                      <ValueOutline tree={(frame.isTable.value ? trees : data)[i]!} />
                    ) : (
                      <StepChanges
                        found={differences(data[i - 1]!, data[i]!)}
                        moves={movesBetween(page.steps[i - 1]!.state, page.steps[i]!.state)}
                      />
                    )}
                    {page.steps[i]!.details?.map((text) => (
                      <p key={text} class="aside">
                        {isolatedText(text)}
                      </p>
                    ))}
                    {i === last && isViolation && <b class="bad"> ✗</b>}
                  </td>
                </tr>
              ))}
            </DataTable>
          </Scroller>
          {page.steps.length > ROWS && (
            <p class="aside">
              Showing the states around the selected one, of {page.steps.length.toLocaleString('en')} in total.
            </p>
          )}
        </section>
        <section class="panel why" aria-labelledby="state-title">
          {why.length > 0 && (
            <>
              <h2>Why</h2>
              <div class="prose">
                {why.map((text, i) => (
                  <p key={i}>{isolatedText(text)}</p>
                ))}
              </div>
            </>
          )}
          <h2 id="state-title">
            State <span class="at">after step {step.value}</span>
          </h2>
          <VariableList before={trees[step.value - 1]} state={trees[step.value]!} />
        </section>
        <ActionSource label={page.steps[step.value]!.action} step={step.value} />
      </main>
    </PageLayout>
  )
}

/** The name of a step shows where its process was, so its move is told only if no data changes. */
function StepChanges({ found, moves }: { found: readonly Difference[]; moves: readonly string[] }) {
  if (found.length > 0 || moves.length === 0) return <ChangeList found={found} />
  return <p class="aside">{isolatedText(moves.join(', '))}</p>
}

export function VariableList({ before, state }: { before: Tree | undefined; state: Tree }) {
  if (state.kind === 'leaf') return null
  return (
    <dl aria-live="polite">
      {[...state.entries].map(([name, tree]) => {
        const old = before === undefined || before.kind === 'leaf' ? undefined : before.entries.get(name)
        const found = old === undefined ? [] : differences(old, tree)
        return (
          <div key={name} class={`field ${found.length > 0 ? 'differs' : ''}`}>
            <dt>{isolatedText(name)}</dt>
            <dd>
              {(found.length === 0 || tree.kind !== 'leaf') && <ValueOutline tree={tree} />}
              {found.length > 0 && <ChangeList found={found} />}
            </dd>
          </div>
        )
      })}
    </dl>
  )
}

/** Maximum number of rows rendered. More would be slow. */
const ROWS = 400

function visibleRows(length: number, step: number): number[] {
  const from = Math.max(0, Math.min(length - ROWS, step - ROWS / 2))
  return Array.from({ length: Math.min(ROWS, length) }, (_, i) => from + i)
}

function restoreStep(step: Signal<number>, { steps }: MachinePage): void {
  const wanted = new URLSearchParams(window.location.hash.slice(1)).get('step')
  if (wanted !== null && /^\d+$/.test(wanted)) step.value = Math.min(steps.length - 1, Number(wanted))
}

const SIGNS: readonly Sign[] = [
  ['a → b', 'a variable that the step changed, before and after'],
  ['+ −', 'entries added to and removed from a set or map'],
  ['✗', 'the state that violates the property, or that closes a violating cycle'],
]

/**
 * Shows an action's source. `label` includes its arguments, as in `Prepare(rm1)`, and is null for the initial state.
 */
function ActionSource({ label, step }: { label: string | null; step: number }) {
  const sources = useSources()
  if (!sources) return null
  const action = label?.replace(/\(.*/s, '')
  const name = action === undefined ? 'machine.init' : `machine.receive.${action}`
  // An instance has an entry of its own if its code is not that of the action's first instance.
  const handler =
    sourcesAt(sources, sources.base, `machine.receive.${label}`).handler ??
    sourcesAt(sources, sources.base, name).handler
  if (handler === undefined) return null
  return (
    <section class="panel source" aria-labelledby="source-title">
      <h2 id="source-title">
        <Heading called={action ?? 'init'} source={handler} />
      </h2>
      <Code called={action ?? 'init'} source={handler} ran={sources.code?.[step - 1] ?? undefined} />
    </section>
  )
}
