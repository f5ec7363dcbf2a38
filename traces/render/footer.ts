/** The facts below the steps: the messages that have not arrived, and how the run was found. */
import { isQuiescenceProperty } from '../../kernel/base/property-kinds/index.js'
import { IGNORED_TITLE } from '../notes.js'
import type { Trace } from '../trace.js'
import type { FrameEntry } from './frame.js'
import { aboutPhrases, budgetPhrases, configWords, lengthWords, shrunkFieldWords } from './header.js'
import { needsPhrases } from './needs.js'
import { type Flight, isForged, type Scene } from './scene.js'
import { isSegment } from './words/shape.js'
import { messageType } from './words/value.js'
import type { WidthLimit } from './words/width-limit.js'
import { type Phrase, phrase } from './wrap.js'

const UNDELIVERED_MAX = 12
export const FULL_VALUES_HINT = '`faultline show --json <trace>` has the values in full'

/** @param hint Says how to get the full text. Absent if this is the full text. */
export function footerEntries(scene: Scene, limit: WidthLimit, hint: string | undefined): FrameEntry[] {
  const { trace } = scene
  const isSummary = hint !== undefined
  const found = isSummary ? briefOrigin(trace, limit) : aboutPhrases(trace, limit, true)
  const servers = Object.entries(trace.servers ?? {}).map(([role, version]) => phrase(`${role} is ${version}`))
  const [connection] = trace.steps.flatMap(({ traffic }) => traffic?.starts ?? [])
  const naming = connection === undefined ? [] : [phrase(`${connection} is a connection (node/restarts.number)`)]
  const more = isSummary ? [] : budgetPhrases(trace)
  return [
    {
      label: isFinished(trace) ? IGNORED_TITLE : 'Not delivered',
      items: undeliveredPhrases(scene, limit, isSummary),
      isOptional: true,
    },
    { label: 'Servers', items: [...servers, ...naming], isOptional: true },
    { label: 'Needs', items: isSummary ? [] : needsPhrases(scene) },
    { label: 'Found', items: [...found, ...more, ...(limit.isCut ? [phrase(hint ?? FULL_VALUES_HINT, 'dim')] : [])] },
  ]
}

/** A run is quiescent only if whatever is still in flight is ignored or obsolete. Its delay is then not the cause. */
const isFinished = ({ property, lasso, verdict }: Trace): boolean =>
  isQuiescenceProperty(property) && lasso === undefined && verdict === undefined

/** `config willing, reduced to participants 2 (from 3); 7 steps, the shortest`. */
export function briefOrigin(trace: Trace, limit: WidthLimit): Phrase[] {
  const { config, steps, verdict, minimality, searched, origin } = trace
  const name = config.name === null ? configWords(trace, limit) : `config ${config.name}`
  const fields = shrunkFieldWords(trace, limit)
  const isShortest = minimality === 'shortest' && (searched?.among ?? 'all') === 'all'
  // The length already says by how much a run was shrunk.
  const isSilent = verdict !== undefined || (!isShortest && origin.steps > steps.length)
  // Other options of an open workload may allow a shorter run.
  const shortest = trace.workload?.of.workloads === undefined ? 'the shortest' : 'the shortest for its operations'
  const grade = isShortest ? shortest : minimality === 'unshrunk' ? 'not shrunk' : 'shrunk'
  return [
    phrase(fields.length === 0 ? name : `${name}, reduced to ${fields.join(', ')}`),
    phrase(`${lengthWords(trace)}${isSilent ? '' : `, ${grade}`}`),
  ]
}

/** `store to replica1, replica3 (step 4)`: the messages in flight at the end, grouped by type and step. */
function undeliveredPhrases(scene: Scene, limit: WidthLimit, isSummary: boolean): Phrase[] {
  const { flights, trace } = scene
  // A message of the last step had no chance to arrive, and a redelivering network always keeps a copy.
  const isDelayed = ({ message, sentAt }: Flight): boolean =>
    sentAt < trace.steps.length && message.copyOf === undefined
  const ignored = new Set(trace.code?.ignored?.map(({ message }) => message.id))
  const left = [...flights.values()].filter(
    (flight) => flight.end === undefined && !ignored.has(flight.message.id) && (!isSummary || isDelayed(flight)),
  )
  const groups = new Map<string, { readonly type: string; readonly sentAt: number; readonly to: Set<string> }>()
  for (const { message, sentAt } of left.slice(0, UNDELIVERED_MAX)) {
    const name = isSegment(message.body) && message.body.$answers ? 'reply' : messageType(message.body, limit)
    const type = `${name}${isForged(scene, message.id) ? ' FORGED' : ''}`
    groups.getOrInsertComputed(`${sentAt} ${type}`, () => ({ type, sentAt, to: new Set<string>() })).to.add(message.to)
  }
  return [
    ...[...groups.values()].map(({ type, sentAt, to }) =>
      phrase(`${type} to ${[...to].join(', ')} (${sentAt === 0 ? 'from the start' : `step ${sentAt}`})`),
    ),
    ...(left.length > UNDELIVERED_MAX ? [phrase(`and ${left.length - UNDELIVERED_MAX} more`)] : []),
  ]
}
