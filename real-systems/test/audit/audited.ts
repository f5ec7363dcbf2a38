/** Decides a system's promises as `faultline audit` does, without worker threads. */
import { catalogue } from '../../../properties/catalogue.js'
import { decideQuestion } from '../../audit/command/decide.js'
import { type AnySystem, setupOf } from '../../audit/index.js'

/** State limit, sufficient for the questions in these tests. */
const STATES_MAX = 300_000

/** Maps each promise to `holds`, the length of its counterexample, or the reason why it is undecided. */
export function audited(
  system: AnySystem,
  files: Readonly<Record<string, string>>,
  { version = system.versions.newest, ...assumed }: Readonly<Record<string, string>> = {},
): Readonly<Record<string, string | number>> {
  const texts = Object.entries(files).map(([file, text]) => ({ file, text }))
  const { values } = setupOf(system, version, texts, assumed)
  return Object.fromEntries(
    system.promises.map(({ name, question }) => [name, answerTo(question(values as never, version))] as const),
  )
}

function answerTo(question: ReturnType<AnySystem['promises'][number]['question']>): string | number {
  if (typeof question === 'string') return question
  const suite = catalogue.find(({ protocol }) => protocol.name === question.protocol)!
  const { verdict, steps, reason } = decideQuestion(suite, question, { states: STATES_MAX })
  return { valid: 'holds', invalid: steps, unknown: reason! }[verdict]
}
