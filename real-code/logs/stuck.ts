/** Finds the line at which a search is stuck, and the step of the model that comes nearest to it. */
import { toJson } from '../../kernel/index.js'
import { shortValueWords } from '../../traces/render/index.js'
import { type Line, lineError, locationOf } from './lines.js'
import type { StuckOutput } from './result.js'
import { type LogPosition, type LogSearch, positionsUpTo } from './search.js'
import type { LogSpace, Miss } from './space.js'
import { agrees, type LineDifference } from './values.js'

export interface Stuck {
  readonly line: Line
  /** The run up to that line. */
  readonly path: readonly LogPosition<unknown>[]
  /** Nearest first. */
  readonly misses: readonly Miss[]
  readonly obstacle: string | undefined
  /** If the nodes wait for each other, the lines of the others. Any of them may be at fault. */
  readonly waiting: readonly Line[]
  /** Whether the line comes so early that the cause may be the initial state. */
  readonly isEarly: boolean
}

/** A step that fails only in its effects is nearer than one with another message, and that is nearer than one of another kind. */
const DISTANCE = { effect: 1, content: 30, kind: 1_000, unrelated: 1e5, noStep: 1e6, waiting: 1e7 }
/** After this many matched lines of a node, or one with its state, the node seems to have begun as the model does. */
const EARLY_LINES = 3

const distanceOf = ({ differences, isUnrelated }: Miss): number =>
  differences.reduce(
    (sum, { path }) => {
      if (/^(message(\.type)?|timer|from|operation)$/.test(path)) return sum + DISTANCE.kind
      return sum + (/^(message|timer|operation|choice)/.test(path) ? DISTANCE.content : DISTANCE.effect)
    },
    isUnrelated ? DISTANCE.unrelated : 0,
  )

/** Throws `UsageError` if the search is stuck only because the mapping misspells a name. */
export function findStuck(space: LogSpace, search: LogSearch<unknown>): Stuck {
  const candidates = search.furthest.flatMap((position) => {
    const heads = search.headsOf(position)
    return search.turnAt(position).sequences.map((i) => {
      const line = heads[i]!
      // A search that met its limit may have left a line that fits.
      const misses = space.misses(position.state, line).sort((a, b) => distanceOf(a) - distanceOf(b))
      const distance = misses[0] === undefined ? DISTANCE.noStep : distanceOf(misses[0])
      // A line that lacks its message is not at fault while the sender is stuck too.
      const isWaiting =
        distance >= DISTANCE.content &&
        heads.some((other) => other && other !== line && other.fields.node === (line.fields.from ?? ''))
      return { line, position, misses, isWaiting, distance: distance + (isWaiting ? DISTANCE.waiting : 0) }
    })
  })
  const { line, position, misses, isWaiting } = candidates.reduce((best, each) =>
    each.distance < best.distance ? each : best,
  )
  const others = candidates.filter((each) => isWaiting && each.position === position && each.line !== line)
  const path = positionsUpTo(position)
  expectNoMisspelling(line, misses[0])
  const earlier = path.filter((each) => each.line && each.line.fields.node === line.fields.node)
  const isEarly = earlier.length < EARLY_LINES && earlier.every((each) => each.line!.fields.state === undefined)
  return { line, path, misses, obstacle: space.obstacle(path, line), waiting: others.map((each) => each.line), isEarly }
}

/** The fields of messages are not declared. Deeper in a value, a name may be a key that the model has rightly not got. */
function expectNoMisspelling(line: Line, nearest: Miss | undefined): void {
  const differences = nearest?.differences ?? []
  const fields = differences.map(
    ({ path, meant }) => meant && /^(message|sent\.message|sent|completed|timer)\.([^.[]+)$/.exec(path),
  )
  if (!fields[0] || !fields.every(Boolean)) return
  const [, part, name] = fields[0]
  throw lineError(line, `expected a field of ${part}, got ${name}; did you mean ${differences[0]!.meant}?`)
}

/** Says what to log, from the steps on which a search spent its last states. */
export function adviceOnLimit(space: LogSpace, { recent }: LogSearch<unknown>): string {
  const stepped = recent.filter(({ step }) => step !== undefined)
  const unlogged = stepped.filter(({ line }) => line === undefined)
  const mostCommon = (positions: typeof recent): string =>
    [...Map.groupBy(positions, ({ step }) => space.kindOf(step))].reduce((a, b) =>
      b[1].length > a[1].length ? b : a,
    )[0]
  if (stepped.length === 0) return 'log the initial state, or give it as start'
  if (10 * unlogged.length < stepped.length)
    return `many steps fit the lines of '${mostCommon(stepped)}': log an id that tells them apart, and merge the files in order`
  const kind = mostCommon(unlogged)
  if (kind === 'tick')
    return 'most of them only let time pass: give each line its time, and log the steps that read the clock'
  return `most of them follow '${kind}', which has no line there: log that step, or narrow unlogged`
}

export function stuckOutput({ line, misses, obstacle, waiting, isEarly }: Stuck, hasStart: boolean): StuckOutput {
  const nearest = misses[0]?.isUnrelated ? undefined : misses[0]
  const all = nearest?.differences ?? []
  // The fields of another type of message differ as a matter of course.
  const ofType = all.filter(({ path }) => path.endsWith('message.type'))
  const outcomes = misses.filter(({ step }) => step === nearest?.step).flatMap(({ differences }) => differences)
  const differenceOutput = ({ path, logged, model, note }: LineDifference) => {
    const isOneOfMany = model !== undefined && outcomes.some((each) => each.path === path && !agrees(each.model, model))
    const shown = isOneOfMany ? `the model ${shortValueWords(toJson(model), 70)} in one of its outcomes` : note
    return {
      field: path,
      ...(logged !== undefined && { log: toJson(logged) }),
      ...(model !== undefined && { model: toJson(model) }),
      ...(shown && { note: shown }),
    }
  }
  return {
    file: line.file,
    line: line.number,
    record: line.text.trim(),
    nearest: nearest?.step ?? null,
    differences: (ofType.length > 0 ? ofType : all).map(differenceOutput),
    alternatives: [...new Set(misses.map(({ step }) => step))].filter((step) => step !== nearest?.step),
    ...(obstacle && { obstacle }),
    ...(isEarly && !hasStart && { mayNeedStart: true }),
    waiting: waiting.map(locationOf),
  }
}
