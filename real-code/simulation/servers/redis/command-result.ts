/** Classifies the replies to commands, so that a check can report one that never succeeds. */
import type { StatementResult } from '../../../../kernel/index.js'
import type { RespValue } from '../../guest/environment/resp.js'
import { creationIdOf, failureResultOf, statementIdOf } from '../statement-id.js'
import { isErrorReply } from './resp-link.js'
import { digestOfScript } from './scripts.js'
import { describeCommand, describeReply } from './text.js'

/** Clients answer the first by sending the script. The second repeats the error of a queued command. */
const IGNORED_ERROR = /^(NOSCRIPT|EXECABORT)\b/
/** An error that a script did not return on purpose names its place. */
const SCRIPT_FAILURE = /user_script|Error (compiling|running) script|^WRONGTYPE|^ERR (wrong number|Number of keys)/
const COMMAND_FAILURE = /^(WRONGTYPE|NOGROUP|ERR(?! no such key| The ID specified in XADD| index out of range))\b/

/** Words with a digit usually hold an id. */
const withoutIds = (key = ''): string => key.replace(/[a-z]*\d[a-z\d-]*|\b[a-f]{4,}\b/gi, '?')

/** Commands count as one statement if they have the same name or script, kind of key, and number of arguments. */
function shapeOf(name: string, words: readonly string[]): string {
  const [, first = '', , key] = words
  if (!name.startsWith('EVAL')) return `${name} ${withoutIds(first)} ${words.length}`
  return `${name.startsWith('EVALSHA') ? first.toLowerCase() : digestOfScript(first)} ${withoutIds(key)}`
}

/** The id for the consumer group that a command only inspects. */
function probedGroupOf(name: string, [, first = '', second = '', third = '']: readonly string[]): string | undefined {
  if (name === 'XPENDING') return creationIdOf(first, second)
  return name === 'XINFO' ? creationIdOf(second, third) : undefined
}

/** Empty if the reply says nothing about the command. A command that blocks has no `reply`. */
export function commandResultsOf(words: readonly string[], reply: RespValue | undefined): StatementResult[] {
  const name = words[0]!.toUpperCase()
  const shapeId = statementIdOf('shape', shapeOf(name, words))
  const exactId = statementIdOf(words)
  if (reply?.type === '+' && reply.text === 'QUEUED') return []
  if (reply === undefined || !isErrorReply(reply)) {
    const createsGroup = name === 'XGROUP' && /^create$/i.test(words[1]!)
    return [shapeId, exactId, ...(createsGroup ? [creationIdOf(words[2]!, words[3]!)] : [])].map((id) => ({ id }))
  }
  if (IGNORED_ERROR.test(reply.text!)) return []
  const isScript = name.startsWith('EVAL')
  return [
    failureResultOf({
      shapeId,
      exactId,
      text: describeCommand(words),
      message: describeReply(reply),
      isProgrammingError: (isScript ? SCRIPT_FAILURE : COMMAND_FAILURE).test(reply.text!),
      isInRoutine: isScript,
      creationId: reply.text!.startsWith('NOGROUP') ? probedGroupOf(name, words) : undefined,
    }),
  ]
}
