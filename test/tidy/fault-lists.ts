/** Guards the rule that code asks the table of events about faults. A list of their names would miss the next one. */
import { KINDS } from '../../kernel/base/events/index.js'
import { codeOf, isTest, placeOf, type Source } from './source.js'

/** The remaining lists: how many a file has, and why a fault that is missing there changes no verdict. */
export const FAULT_LISTS: Readonly<Record<string, readonly [count: number, reason: string]>> = {
  'kernel/base/scheduled-event.ts': [3, 'the compiler compares this public type with the table'],
  'kernel/protocol/protocol.ts': [1, 'observers see every event as one of these types'],
  'explore/bounded/restrictions.ts': [1, 'any other fault is tried earlier'],
  'explore/analyses/mutation/neighbours.ts': [3, 'selects the configurations to suggest'],
  'explore/engine/cluster/stimuli.ts': [1, 'the encoding of the engine, which is compared with the reference'],
  'explore/exhaustive/symbolic/node-steps.ts': [1, 'any other event throws KernelBug'],
  'explore/random/guided/phases.ts': [1, 'any other fault is drawn'],
  'real-code/simulation/lock/facts.ts': [1, 'an observer sees every stop as a crash'],
  'real-code/simulation/serial/observed-outcome.ts': [1, 'any other fault is assumed to have occurred'],
  'properties/kinds/logs/format.ts': [1, 'only types the lines of a mapping'],
  'runner/check/phases/liveness.ts': [1, 'any other fault stays in the search'],
  'runner/check/wording/unchecked.ts': [1, 'selects the faults to suggest'],
  'traces/render/needs.ts': [1, 'any other fault has a default wording'],
  'traces/render/words/first-line.ts': [1, 'any other fault has a default wording'],
  'traces/report/build.ts': [1, 'draws one fault until its recovery'],
}

/** Models and suites choose their faults as a user does, and real systems have faults of their own. */
const GUARDED = /^(kernel(?!\/base\/events\/)|properties\/kinds|traces|explore|runner|real-code|sharding|api|cli)\//

const NAMES = KINDS.filter(({ isFault, isRecovery }) => isFault || isRecovery)
  .flatMap(({ name, spends }) => [name, ...spends])
  .join('|')
const FAULT = String.raw`(?:'(?:${NAMES})'|\b(?:EVENT|STIMULUS|budgets)\??\.(?:${NAMES})\b)`
/** What separates the members of an array, a union, or the cases that share a body. */
const SEPARATOR = String.raw`\s*(?:,|\||:\s*case)\s*`

const FAULT_LIST = new RegExp(
  [
    String.raw`${FAULT}(?:(?:${SEPARATOR}(?:'\w+'|[A-Z]+\.\w+))*${SEPARATOR}${FAULT})+`,
    String.raw`${FAULT}(?:(?: [>=!]=* 0)?\s*(?:\|\||&&|\+)\s*(?:[\w.()]+ [!=]== |[!\w.]*)${FAULT})+`,
    // Other faults stop a node too.
    String.raw`\bbudgets\??\.crash\b|[!=]== (?:EVENT|STIMULUS)\.crash\b|\bevent\.type [!=]== 'crash'(?!\.)`,
    // A table with optional keys compiles without the next fault.
    String.raw`\bin (?:BudgetName|EventName|ScheduledEvent\['type'\])\]\?|Partial<Record<(?:BudgetName|EventName)\b`,
  ].join('|'),
  'g',
)

/** A fault may be named twice, as in `(EVENT.lose, 'loss')`. */
function repeatsOneFault(found: string): boolean {
  const words = found.split(/\W+/)
  const faults = words.flatMap((word) => KINDS.filter(({ name, budget }) => word === name || word === budget?.name))
  return faults.length > 1 && new Set(faults).size === 1
}

export function listsFaults(source: Source): string[] {
  if (isTest(source.path) || !GUARDED.test(source.path) || source.text.search(FAULT_LIST) < 0) return []
  return [...codeOf(source).matchAll(FAULT_LIST)]
    .filter(([found]) => !repeatsOneFault(found))
    .map((match) => `${placeOf(source, match.index)}: expected a question to the table of events, got ${match[0]}`)
}
