/** The command line. Standard output carries only results; progress and errors go to standard error. */
import { readFileSync } from 'node:fs'
import { Command, CommanderError } from 'commander'
import { GENERAL_OPTIONS } from '../runner/options/index.js'
import {
  EXIT,
  elapsedMs,
  logVerbose,
  maskArguments,
  maskQuotedArguments,
  PACKAGE,
  setProcessEnvironment,
  setVerbose,
  withEnvironment,
} from '../runner/platform/index.js'
import { commandLine } from '../traces/index.js'
import { COMMAND_GROUPS } from './command-table.js'
import { addCommand, commandNameOf, listFlags, notesText, referenceNote } from './define-command.js'
import { type CommandIo, currentIo, setProcessIo, withIo } from './io.js'
import { launcherOf } from './launcher.js'
import { printError } from './print.js'
import { drawRandomSeed } from './random-seed.js'
import { reportError } from './report-error.js'

// For tools/command-line.mjs.
export { COMMAND_GROUPS, commandNameOf, listFlags }

const { version } = JSON.parse(readFileSync(PACKAGE, 'utf8')) as { version: string }

function program(finish: (code: number) => void): Command {
  const { stdout, stderr, argv } = currentIo()
  const faultline = new Command('faultline')
    .configureOutput({
      writeOut: (text) => stdout.write(text),
      writeErr: (text) => stderr.write(maskQuotedArguments(text, argv)),
    })
    .description('Checks distributed protocols, shrinks and explains counterexamples, and checks recorded histories.')
    .version(version)
    .showSuggestionAfterError()
    // Flags that follow `history convert` belong to the subcommand.
    .enablePositionalOptions()
    .exitOverride()
    .option('--verbose', GENERAL_OPTIONS.verbose.help)
    // The descriptions already state the defaults, and the help of each command has its arguments.
    .configureHelp({ optionDescription: ({ description }) => description, subcommandTerm: (each) => each.name() })
    .hook('preAction', (_, command) => drawRandomSeed(command))
  for (const [group, definitions] of Object.entries(COMMAND_GROUPS)) {
    faultline.commandsGroup(`${group}:`)
    for (const definition of definitions) addCommand(faultline, definition, finish)
  }
  faultline.commandsGroup('Help:').helpCommand('help [command]', 'print the examples and options of a command')
  const rare = Object.values(COMMAND_GROUPS).flatMap((group) => group.filter(({ isRare }) => isRare))
  return faultline.addHelpText('after', notesText([referenceNote(rare.map(commandNameOf))]))
}

/** Runs the command line `faultline ...argv` and returns its exit code. Leaves the process untouched. */
export function main(argv: readonly string[], io: CommandIo): Promise<number> {
  const environment = {
    startedAt: performance.now(),
    ...io,
    // JSON is the same on every machine.
    launcher: argv.includes('--json') ? [] : launcherOf(io.env),
    onWarning: (message: string) => printError(`warning: ${message}`),
    onVerbose: (line: string) => io.stderr.write(`${line}\n`),
  }
  if (!io.ownsProcess) return withIo({ ...io, argv }, () => withEnvironment(environment, () => dispatch(argv)))
  setProcessIo({ ...io, argv })
  setProcessEnvironment(environment)
  return dispatch(argv)
}

async function dispatch(argv: readonly string[]): Promise<number> {
  let code: number = EXIT.valid
  // Set before parsing, so that rejected command lines are logged too.
  setVerbose(argv.includes('--verbose'), argv.includes('--ascii'))
  logVerbose(() => `faultline ${version}, Node ${process.version}: ${commandLine(maskArguments(argv))}`)
  try {
    const faultline = program((finished) => {
      code = finished
    })
    const isUnknown = /^[^-]/.test(argv[0] ?? '') && !faultline.commands.some((each) => each.name() === argv[0])
    if (isUnknown) (await import('./guessed-command.js')).refuseGuessedCheck(argv)
    await faultline.parseAsync(argv, { from: 'user' })
  } catch (error) {
    // Commander has already printed its message or the requested help.
    if (error instanceof CommanderError) code = error.exitCode === 0 ? EXIT.valid : EXIT.badInput
    else code = await reportError(error)
  }
  logVerbose(() => `exit code ${code} after ${(elapsedMs() / 1000).toFixed(1)} s`)
  setVerbose(false, false)
  return code
}
