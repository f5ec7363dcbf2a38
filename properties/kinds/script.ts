/** Scripts: stories that a run must be able to follow. `explore/scripts/` searches for that run. */

import { suggestName } from '../../kernel/base/index.js'
import { Declaration, locationSuffix } from '../../kernel/guards/index.js'
import { ModelError } from '../../kernel/index.js'
import { describeValue } from '../../kernel/value/index.js'
import { type ConditionOptions, conditionsOf } from './conditions.js'
import { declareProperty } from './options.js'
import type { DeclaredLine, Predicate, Property } from './property-types.js'
import type { ScriptLine } from './script-lines.js'

export type ScriptOptions<View> = Pick<ConditionOptions<View>, 'title' | 'only' | 'expectation' | 'refuted'>

const FLOW_FIELDS = ['among', 'until']

/**
 * Some run follows the lines in order, from the initial state. A line is one event, of which any field but its type may be left
 * out, or `{ among, until }`: messages flow among those nodes until the condition holds. Timeouts, ticks and faults happen only
 * where a line names them. The lines of a machine name actions.
 *
 * Like a `sometimes`, it is violated only if a complete search finds no such run. The suite's safety properties are checked
 * along the run, and guided search continues from its end.
 *
 *     script<View>('the leader crashes', [
 *       { type: 'timeout', node: 'server1' },
 *       { among: ['server1', 'server2'], until: ({ nodes }) => nodes.server.some(({ leads }) => leads) },
 *       { type: 'crash', node: 'server1' },
 *     ])
 */
export function script<View>(
  name: string,
  lines: readonly ScriptLine<View>[],
  options: ScriptOptions<View> = {},
): Property<View> {
  const declaration = new Declaration(script)
  const refuse = (location: string, problem: string): ModelError =>
    new ModelError(location, problem + locationSuffix(declaration.location))
  if (!Array.isArray(lines) || lines.length === 0)
    throw refuse(`script '${name}'`, `expected an array of at least one line, got ${describeValue(lines)}`)
  const declared = Array.from(lines, (line: unknown, i): DeclaredLine<View> => {
    const problem = findShapeProblem(line)
    if (problem !== undefined) throw refuse(lineLocation(name, i), problem)
    const { among, until } = line as { readonly among?: readonly string[]; readonly until?: Predicate<View> }
    if (until === undefined) return { pattern: line as Readonly<Record<string, unknown>> }
    return { among, until: declaration.attachTo({ kind: 'sometimes', name, holds: until } as const) }
  })
  const holds = (): boolean => false
  return declareProperty(script, options, { ...conditionsOf(options), kind: 'script', name, holds, lines: declared })
}

/** `index` counts from 0. */
export const lineLocation = (name: string, index: number): string => `script '${name}', line ${index + 1}`

/** Names are checked later, in the configurations to which the script applies. */
function findShapeProblem(line: unknown): string | undefined {
  if (typeof line !== 'object' || line === null || Array.isArray(line))
    return `expected an event or { among, until }, got ${describeValue(line)}${Array.isArray(line) ? '; spread it with ...' : ''}`
  const fields = Object.keys(line)
  // A failed lookup would otherwise make the line match more than its author meant.
  const [missing] = Object.entries(line).find(([, value]) => value === undefined) ?? []
  if (missing !== undefined) return `expected a value for ${missing}, got undefined`
  const hasFlow = fields.some((field) => FLOW_FIELDS.includes(field))
  if (fields.includes('type') || fields.includes('action'))
    return hasFlow ? 'expected an event or { among, until }, got both: give each a line of its own' : undefined
  const other = fields.find((field) => !FLOW_FIELDS.includes(field))
  if (other !== undefined)
    return `expected an event with its type, or { among, until }, got the field ${other}; ${suggestName(other, ['type', 'action', ...FLOW_FIELDS])}`
  const { among, until } = line as { readonly among?: unknown; readonly until?: unknown }
  if (typeof until !== 'function') return `expected until to be a function of the state, got ${describeValue(until)}`
  const isList = Array.isArray(among) && among.length > 0 && among.every((each) => typeof each === 'string')
  return among === undefined || isList
    ? undefined
    : `expected among to be an array of at least one name, got ${describeValue(among)}`
}
