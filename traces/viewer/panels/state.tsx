/** The state tab: the selected step's effects, the state after it, and the diff from an earlier state. */
import { useMemo } from 'preact/hooks'
import { explanationWords } from '../../report/headline.js'
import type { Report, ReportNode } from '../../report/index.js'
import { differences } from '../state/diff.js'
import { nodeFieldNames } from '../state/fields.js'
import { EMPTY_TREE, type Tree } from '../state/tree.js'
import { escapeControls } from '../state/words.js'
import { isolatedText } from '../text.js'
import type { TraceView } from '../view.js'
import { FieldGrid } from './field-grid.js'
import { InFlight } from './in-flight.js'
import { modelDisplay } from './model-display.js'
import { ChangeList, ValueOutline } from './value.js'

export function StatePanel({ view }: { view: TraceView }) {
  const { report } = view
  const fields = useMemo(() => nodeFieldNames(report), [report])
  const field = fields.find((name) => name === view.field.value)
  return (
    <>
      <StepDescription view={view} />
      <FieldChoice view={view} fields={fields} />
      {field === undefined ? <Nodes view={view} /> : <FieldGrid view={view} field={field} />}
    </>
  )
}

function FieldChoice({ view: { field }, fields }: { view: TraceView; fields: readonly string[] }) {
  return (
    <label class="base-choice">
      show{' '}
      <select
        value={fields.includes(field.value ?? '') ? field.value : ''}
        onChange={({ currentTarget: { value } }) => {
          field.value = value === '' ? undefined : value
        }}
      >
        <option value="">each node with all its fields</option>
        {fields.slice(0, FIELDS_MAX).map((name) => (
          <option key={name} value={name}>
            {escapeControls(name).slice(0, 60)} of all nodes, over the steps
          </option>
        ))}
      </select>
    </label>
  )
}

/** Maximum number of fields offered. A state keyed by request can have arbitrarily many. */
const FIELDS_MAX = 200

function Nodes({ view }: { view: TraceView }) {
  const { report, states, step, baseStep } = view
  const [now, before] = [states.after(step.value), states.after(Math.min(baseStep.value, report.steps.length))]
  const isSame = ({ id }: ReportNode) =>
    Number(differences(before.nodes.get(id) ?? EMPTY_TREE, now.nodes.get(id) ?? EMPTY_TREE).length === 0)
  const mentioned = useMemo(() => explanationWords(report), [report])
  const laneOrder = ({ lane = Number.MAX_SAFE_INTEGER }: ReportNode) => lane
  // Show the changed nodes first.
  const order = [...report.nodes].sort((a, b) => isSame(a) - isSame(b) || laneOrder(a) - laneOrder(b))
  return (
    <>
      <BaseChoice view={view} />
      {order.map((node) => (
        <NodeState
          key={node.id}
          node={node}
          conditions={conditionsOf(report, node, step.value)}
          mentioned={mentioned}
          isGlobal={!modelDisplay(report).hasNetwork}
          before={before.nodes.get(node.id) ?? EMPTY_TREE}
          now={now.nodes.get(node.id) ?? EMPTY_TREE}
        />
      ))}
      {[...now.observers].map(([name, tree]) => (
        <article key={name} class="node observer">
          <h3>
            {escapeControls(name)} <small>observer: no node can see it</small>
          </h3>
          <Fields before={before.observers.get(name) ?? EMPTY_TREE} now={tree} mentioned={mentioned} />
        </article>
      ))}
      {modelDisplay(report).hasNetwork && <InFlight view={view} />}
    </>
  )
}

/** Whether the node is down, paused or gray after a step. A node with a fault always has a lane. */
const conditionsOf = ({ nodeFaults }: Report, node: ReportNode, step: number): string[] =>
  nodeFaults.flatMap(({ lane, kind, from, to = Infinity }) =>
    lane === node.lane && from <= step && step < to ? kind : [],
  )

/** The step's full description. The diagram shows only its summary. */
function StepDescription({ view }: { view: TraceView }) {
  const step = view.report.steps[view.step.value - 1]
  if (step === undefined) return <p class="happens">Before the first step.</p>
  const { words, notes = [], effects = [], ends = [] } = step
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable
    <div class={`happens ${step.tone}`} aria-live="polite" tabIndex={0} data-scrolls>
      <p>
        <b>{isolatedText(words)}</b>
      </p>
      {notes.map((text) => (
        <p key={text} class="note">
          {isolatedText(text)}
        </p>
      ))}
      {ends.map((text) => (
        <p key={text} class="end">
          {isolatedText(text)}
        </p>
      ))}
      {effects.length > 0 && (
        <ul>
          {effects.map((text, i) => (
            <li key={i}>{isolatedText(text)}</li>
          ))}
        </ul>
      )}
    </div>
  )
}

function BaseChoice({ view }: { view: TraceView }) {
  const { base, step, report, cited, faults } = view
  const numbers = [...new Set([0, ...cited, ...faults, ...(base.value === 'previous' ? [] : [base.value])])]
    .filter((number) => number <= report.steps.length)
    .sort((a, b) => a - b)
    .slice(0, 60)
  return (
    <label class="base-choice">
      compared with{' '}
      <select
        value={String(base.value)}
        onChange={({ currentTarget }) => {
          base.value = currentTarget.value === 'previous' ? 'previous' : Number(currentTarget.value)
        }}
      >
        <option value="previous">the step before ({Math.max(0, step.value - 1)})</option>
        {numbers.map((number) => (
          <option key={number} value={String(number)}>
            {number === 0 ? 'the start' : `step ${number}`}
          </option>
        ))}
      </select>{' '}
      <button
        type="button"
        onClick={() => {
          base.value = step.value
        }}
        title="Compare the steps that follow with this one (d)"
      >
        Pin this step
      </button>
    </label>
  )
}

interface FieldsProps {
  readonly before: Tree
  readonly now: Tree
  /**
   * Words of the explanation. Fields among them come first and are shown even if empty, since an empty log can be the
   * bug.
   */
  readonly mentioned: ReadonlySet<string>
}

interface NodeStateProps extends FieldsProps {
  readonly node: ReportNode
  readonly conditions: readonly string[]
  /** Whether the card holds global variables, among which `role` is an ordinary name. */
  readonly isGlobal: boolean
}

function NodeState({ node, conditions, before, now, mentioned, isGlobal }: NodeStateProps) {
  return (
    <article class={`node ${before === now ? 'same' : 'differs'}`}>
      <h3>
        {isGlobal ? (
          'Variables'
        ) : (
          <>
            {escapeControls(node.id)} {node.role !== node.id && <small>{escapeControls(node.role)}</small>}
            {conditions.length > 0 && <span class="bad"> is {conditions.join(' and ')}</span>}
          </>
        )}
      </h3>
      <Fields before={before} now={now} mentioned={mentioned} {...(isGlobal ? {} : { declared: node.role })} />
    </article>
  )
}

/** Fields that the simulator gives every node of a program. They are not the user's, so they are named only when set. */
const SIMULATOR_FIELDS = ['show', 'uncaught']

/** Hides the `role` field if it only repeats the `declared` role. */
function Fields({ before, now, mentioned, declared }: FieldsProps & { declared?: string }) {
  const hidden = declared === undefined ? undefined : 'role'
  const found = differences(before, now)
  // An observer that is a list is known only as a record of its positions.
  const isList = found.some((each) => 'edit' in each && each.path.length === 1)
  if (now.kind !== 'record' || before.kind === 'leaf' || isList) {
    return <div class="fields">{found.length === 0 ? <ValueOutline tree={now} /> : <ChangeList found={found} />}</div>
  }
  const names = [...new Set([...now.entries.keys(), ...before.entries.keys()])]
  names.sort((a, b) => Number(mentioned.has(b)) - Number(mentioned.has(a)))
  const isIdle = (name: string) => {
    const [left, right] = [before.entries.get(name), now.entries.get(name)]
    return name === hidden
      ? isSameText(left, right, declared)
      : !mentioned.has(name) && right !== undefined && isEmpty(right) && left !== undefined && isEmpty(left)
  }
  const isProgram = ['disk', ...SIMULATOR_FIELDS].every((name) => names.includes(name))
  const idle = names.filter(
    (name) => isIdle(name) && name !== hidden && !(isProgram && SIMULATOR_FIELDS.includes(name)),
  )
  return (
    <>
      <dl class="fields">
        {names
          .filter((name) => !isIdle(name))
          .map((name) => (
            <Field key={name} name={name} before={before.entries.get(name)} now={now.entries.get(name)} />
          ))}
      </dl>
      {names.every((name) => name === hidden) && <p class="idle">nothing but its role</p>}
      {idle.length > 0 && <p class="idle">empty: {idle.map(escapeControls).join(', ')}</p>}
    </>
  )
}

const isSameText = (left: Tree | undefined, right: Tree | undefined, text: string | undefined): boolean =>
  left?.kind === 'leaf' && right?.kind === 'leaf' && left.value === text && right.value === text

const isEmpty = (tree: Tree): boolean =>
  tree.kind === 'leaf' ? tree.value === null || tree.value === '' : tree.entries.size === 0

function Field({ name, before, now }: { name: string; before: Tree | undefined; now: Tree | undefined }) {
  const found =
    before === undefined
      ? [{ type: 'added', path: [], after: now! } as const]
      : now === undefined
        ? [{ type: 'removed', path: [], before } as const]
        : differences(before, now)
  return (
    <div class={found.length > 0 ? 'field differs' : 'field'}>
      <dt>{escapeControls(name)}</dt>
      <dd>
        {found.length === 0 || (found[0]!.path.length > 0 && now !== undefined) ? <ValueOutline tree={now!} /> : null}
        {found.length > 0 && <ChangeList found={found} />}
      </dd>
    </div>
  )
}
