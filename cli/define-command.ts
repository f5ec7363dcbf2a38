/** Turns the definition of a command into its parser and its help. */
import { isDeepStrictEqual } from 'node:util'
import { type Command, Help, InvalidArgumentError, Option } from 'commander'
import {
  type CommandModes,
  defaultOf,
  enforceCombinations,
  type FlagsOf,
  flagOf,
  GENERAL_OPTIONS,
  guardDestinations,
  mergeOptions,
  type OptionTable,
  type OutputFlags,
  optionTypes,
  type WordParser,
} from '../runner/options/index.js'
import { warn } from '../runner/platform/index.js'

export interface CommandDefinition<Table extends OptionTable = OptionTable> {
  /** The name and the arguments. A subcommand starts with the name of its parent, which is defined before it. */
  readonly usage: string
  readonly summary: string
  /** The page of the manual, from `docs/`. */
  readonly see?: string
  readonly options: Table
  /** The modes that its flags select. */
  readonly modes?: CommandModes
  /** The options that most people need, which help lists first. */
  readonly common?: readonly string[]
  /** The options that few people need, which help only names. */
  readonly rare?: readonly string[]
  /** Whether few people need the command, so that the main help only names it. */
  readonly isRare?: boolean
  /** The arguments of each example, and its purpose. */
  readonly examples?: Readonly<Record<string, string>>
  /** Paragraphs after the options. One with indented lines is not wrapped. */
  readonly notes?: readonly string[]
  /** Returns the exit code. Imports the implementation, so that help and usage errors load none. */
  run?(words: [string, ...string[]], flags: FlagsOf<Table> & OutputFlags): Promise<number>
}

/** The note of a command whose exit code is its verdict. */
export const EXIT_BY_VERDICT = 'Exit code: 0 valid, 1 invalid, 2 unknown, 254 bad input.'

/** Infers the flags of `run` from the table. */
export const defineCommand = <Table extends OptionTable>(definition: CommandDefinition<Table>): CommandDefinition =>
  definition as unknown as CommandDefinition

/** Example: `history convert`. */
export const commandNameOf = ({ usage }: CommandDefinition): string => usage.replace(/ [<[].*/, '')

/** Returns the syntax and help of each flag, by heading. */
export function listFlags({ options, common = [] }: Pick<CommandDefinition, 'options' | 'common'>) {
  const names = [...new Set([...common, ...Object.keys(options)])].filter((name) => options[name]!.help !== undefined)
  return names.map((name) => {
    const declared = options[name]!
    const { help, type, group = 'Options', defaultText = declared.default } = declared
    const isStated = ['string', 'number'].includes(typeof defaultText)
    return {
      name,
      declared,
      syntax: flagOf(name, declared) + (type.word ? ` <${type.word.placeholder}>` : ''),
      // Not `toLocaleString`, which loads locale data.
      help: isStated ? `${help} (default: ${String(defaultText).replace(/\B(?=(\d{3})+$)/g, ',')})` : help!,
      group: common.includes(name) ? 'Common options' : group,
    }
  })
}

/** The last paragraph of a help, which names what it does not describe. */
export const referenceNote = (names: readonly string[]): string =>
  `Described only in docs/reference/command-line.md: ${names.join(', ')}.`

export const notesText = (notes: readonly string[]): string =>
  notes.map((note) => `\n${new Help().boxWrap(note, 80)}`).join('\n')

const argumentParser =
  <Value>(word: WordParser<Value>) =>
  (text: string, earlier?: Value): Value => {
    const value = word.parse(text, earlier)
    if (value === undefined) throw new InvalidArgumentError(word.error!)
    return value
  }

function toOption({ name, declared, syntax, help, group }: ReturnType<typeof listFlags>[number]): Option {
  const { type, isRequired = false } = declared
  const option = new Option(syntax, help).helpGroup(`${group}:`).makeOptionMandatory(isRequired)
  if (type.word) option.argParser(argumentParser(type.word)).default(defaultOf(declared))
  return Object.assign(option, { attributeName: () => name })
}

/** Collects the flags of which a later value replaces another. Overriding a number, such as a budget, is no such surprise. */
function watchReplacedFlags(command: Command): ReadonlySet<string> {
  const replaced = new Set<string>()
  for (const option of command.options) {
    const { parseArg, long } = option
    if (parseArg === undefined) continue
    option.argParser((text, earlier: unknown) => {
      const value = parseArg(text, earlier)
      const isRepeated = command.getOptionValueSource(option.attributeName()) === 'cli'
      const isChanged = isRepeated && typeof value !== 'number' && !isDeepStrictEqual(value, earlier)
      if (isChanged && isDeepStrictEqual(value, parseArg(text, undefined))) replaced.add(long!)
      return value
    })
  }
  return replaced
}

export function addCommand(root: Command, definition: CommandDefinition, finish: (code: number) => void): void {
  const { usage, summary, examples = {}, notes = [], rare = [], isRare = false, run } = definition
  const path = commandNameOf(definition).split(' ')
  const parent = path.length === 1 ? root : root.commands.find((each) => each.name() === path[0])!
  const shown = Object.entries(examples).map(
    ([words, purpose]) => `  # ${purpose}\n  faultline ${path.join(' ')} ${words}`,
  )
  const sentence = `${summary[0]!.toUpperCase()}${summary.slice(1)}.`
  const rareFlags = rare.map((name) => flagOf(name, definition.options[name]!))
  const command = parent
    .command(path.length === 1 ? usage : usage.slice(path[0]!.length + 1), { hidden: isRare })
    .summary(summary)
    .description(shown.length === 0 ? sentence : `${sentence}\n\nExamples:\n${shown.join('\n')}`)
    .addHelpText('after', () => notesText([...notes, ...(rare.length === 0 ? [] : [referenceNote(rareFlags)])]))
  const options = { ...definition.options, ...GENERAL_OPTIONS }
  for (const flag of listFlags({ ...definition, options }))
    command.addOption(toOption(flag).hideHelp(rare.includes(flag.name)))
  command.addHelpOption(new Option('-h, --help', 'print this help').helpGroup('General:'))
  // An unset variable in a script must not select the working directory.
  for (const argument of command.registeredArguments)
    if (argument.name() === 'dir') argument.argParser(argumentParser(optionTypes.folder.word!))
  if (run === undefined) return
  const replaced = watchReplacedFlags(command)
  command.action(async () => {
    for (const flag of replaced) warn(`${flag} is given more than once, and only the last one is used`)
    const own = mergeOptions(definition.options, command.opts())
    // General flags may also stand between `spark` and its subcommand.
    const outer = parent.name() === 'spark' ? parent.opts() : { color: true }
    const words = command.processedArgs.flat().filter((word) => word !== undefined) as [string]
    const flags = { ...outer, ...own, color: outer.color && own.color }
    enforceCombinations(options, definition.modes, flags)
    await guardDestinations(options, flags, async () =>
      (await import('./command-inputs.js')).inputsOfCommand(words, options, flags),
    )
    finish(await run(words, flags))
  })
}
