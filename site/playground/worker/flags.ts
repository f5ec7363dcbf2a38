/** Parses the playground's options with the declarations of the command line. */
import { parse } from 'shell-quote'
import { CHECK_MODES, CHECK_OPTIONS } from '../../../runner/check/index.js'
import { EXHAUST_MODES, EXHAUST_OPTIONS } from '../../../runner/exhaust/index.js'
import {
  enforceCombinations,
  type FlagsOf,
  flagOf,
  GENERAL_OPTIONS,
  type OptionTable,
  RANDOM_SEED,
  withDefaults,
} from '../../../runner/options/index.js'
import { UsageError, unknownName } from '../../../runner/platform/index.js'
import type { Command, RunRequest } from '../messages.js'

const TABLES = {
  check: { ...CHECK_OPTIONS, ...GENERAL_OPTIONS },
  exhaust: { ...EXHAUST_OPTIONS, ...GENERAL_OPTIONS },
}
const MODES = { check: CHECK_MODES, exhaust: EXHAUST_MODES }

/** The options that need no files and no threads. */
const SHARED = ['config', 'property', 'faults', 'bounds', 'depth', 'states', 'timeLimit', 'verbose']
const SUPPORTED = {
  check: [
    ...SHARED,
    'runs',
    'seed',
    'guided',
    'strategy',
    'scheduler',
    'quick',
    'thorough',
    'path',
    'bail',
    'expected',
  ],
  exhaust: [...SHARED, 'search', 'all', 'reductions', 'checkReductions', 'show', 'memoryLimit'],
}
/** A report suggests whole commands, which the reader may paste. */
const COMMAND = /^\s*(npx +)?faultline +(check|exhaust)\b/
const BUTTONS = { check: 'Check', exhaust: 'Prove' }

function splitWords(text: string): string[] {
  return parse(text, (name) => `$${name}`).map((word) => {
    if (typeof word === 'string') return word
    if ('pattern' in word) return word.pattern
    throw new UsageError(`expected options such as --runs 1000, got ${text} (put special characters in quotes)`)
  })
}

/** A word that is not a flag names a suite or a variant of the file. Throws `UsageError` for a wrong flag or value. */
export function parseFlags<Name extends Command>(
  command: Name,
  { file, options }: Pick<RunRequest, 'file' | 'options'>,
): { readonly target: string; readonly flags: FlagsOf<(typeof TABLES)[Name]> } {
  const table: OptionTable = TABLES[command]
  const names = new Map(SUPPORTED[command].map((name) => [flagOf(name, table[name]!), name]))
  const given: Record<string, unknown> = { database: false, color: false }
  const words = splitWords(options.replace(COMMAND, ''))
  const targets: string[] = []
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (!word.startsWith('-')) {
      targets.push(word === file || word.startsWith(`${file}/`) ? word : `${file}/${word}`)
      continue
    }
    const [, flag = '', attached] = /^([^=]*)(?:=(.*))?$/s.exec(word)!
    const name = names.get(flag)
    if (name === undefined) throw unknownName('option', flag, [...names.keys()], { where: `of ${BUTTONS[command]}` })
    const parser = table[name]!.type.word
    const text = parser === undefined ? attached : (attached ?? words.shift())
    const value = text === undefined ? parser === undefined || undefined : parser?.parse(text, given[name])
    if (value === undefined || (name === 'seed' && value === RANDOM_SEED))
      throw new UsageError(`${flag} cannot take ${text ?? 'an empty value'}. ${parser?.error ?? 'It has no value.'}`)
    given[name] = value
  }
  if (targets.length > 1) throw new UsageError(`expected at most one suite or variant, got ${targets.join(' and ')}`)
  const flags = withDefaults(table, given)
  enforceCombinations(table, MODES[command], flags)
  return { target: targets[0] ?? file, flags: flags as FlagsOf<(typeof TABLES)[Name]> }
}
