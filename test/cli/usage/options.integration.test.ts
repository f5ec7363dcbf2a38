/** Everything that is derived from the declaration of an option. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { Command } from 'commander'
import { expect, expectTypeOf, test } from 'vitest'
import { COMMAND_GROUPS } from '../../../cli/command-table.js'
import { addCommand, commandNameOf, defineCommand } from '../../../cli/define-command.js'
import { CHECK_MODES } from '../../../runner/check/modes.js'
import { CHECK_OPTIONS } from '../../../runner/check/options.js'
import { HISTORY_MODES } from '../../../runner/history/options.js'
import {
  ALL_MODES,
  type CommandModes,
  enforceModes,
  type OptionsOf,
  option,
  optionTypes,
  parseOptions,
  withDefaults,
} from '../../../runner/options/index.js'
import { campaignOptionsOf, parseCampaignOptions, sharedOptions } from '../../../sharding/shards/options.js'
import { jobOptionsOf } from '../../../sharding/spark/options.js'
import { quickly, run } from '../run.js'

const at = (path: string): string => join(import.meta.dirname, `../../../${path}`)

const options = {
  ...CHECK_OPTIONS,
  maxRetries: option(optionTypes.integer(0, 9), 'retries per run', { default: 3, group: 'Retries' }),
  backoff: option(optionTypes.boolean, 'retry at once', { default: true }),
  retryLog: option(optionTypes.outputFile('page'), 'log the retries'),
}
const modes: CommandModes<typeof options> = {
  ...CHECK_MODES,
  options,
  scopes: {
    ...CHECK_MODES.scopes,
    maxRetries: ALL_MODES,
    backoff: ALL_MODES,
    retryLog: { in: ['default'], refusedIn: { shard: 'a shard writes no files' } },
  },
}

test('a declaration yields a flag and its help', async () => {
  const root = new Command().exitOverride().configureOutput({ writeErr: () => {} })
  const codes: number[] = []
  const probe = defineCommand({
    usage: 'probe',
    summary: 'probe',
    options,
    run: async (_, flags) => (flags.backoff ? flags.maxRetries : -1),
  })
  addCommand(root, probe, (code) => codes.push(code))
  const parse = (...flags: string[]) => root.parseAsync(['probe', ...flags], { from: 'user' })
  for (const flags of [[], ['--max-retries', '5'], ['--no-backoff']]) await parse(...flags)
  expect(codes).toEqual([3, 5, -1])
  await expect(parse('--max-retries', '10')).rejects.toThrow('Expected a whole number from 0 to 9.')
  expect(root.commands[0]!.helpInformation()).toMatch(/Retries:\n {2}--max-retries <n> +retries per run \(default: 3\)/)
})

test('a declaration yields a library option and its type', () => {
  expectTypeOf<OptionsOf<typeof options>['maxRetries']>().toEqualTypeOf<number | undefined>()
  expectTypeOf<OptionsOf<typeof options>>().not.toHaveProperty('junit')
  expect(withDefaults(options, parseOptions('check', {}, options))).toMatchObject({ maxRetries: 3, database: false })
  expect(() => parseOptions('check', { maxRetries: 10 }, options)).toThrow('a whole number from 0 to 9, got 10')
  expect(() => parseOptions('check', { junit: 'a.xml' }, options)).toThrow("no option 'junit'")
})

test('shards record a new option, and Spark forwards it, unless its declaration says otherwise', () => {
  const flags = { maxRetries: 5, backoff: false, thorough: false, workers: 2, expected: true }
  const recorded = campaignOptionsOf(flags, modes)
  expect(recorded).toEqual({ maxRetries: 5, backoff: false, expected: true })
  expect(parseCampaignOptions('a.json', recorded, modes)).toEqual(recorded)
  expect(jobOptionsOf(flags, modes)).toEqual({ maxRetries: 5, backoff: false })
  expect(() => enforceModes(modes, { retryLog: 'a', shard: { index: 1, count: 2 } })).toThrow(
    '--shard or --retry-log, got both',
  )
})

test('a merge takes no path from a shard, except the specification, whose digest it verifies', () => {
  const paths = [CHECK_MODES, HISTORY_MODES]
    .flatMap((each: CommandModes) => Object.entries(sharedOptions(each)))
    .filter(([, { type }]) => type.expected.includes('path'))
  expect(paths.map(([name]) => name)).toEqual(['model'])
})

test.each(['', ...Object.values(COMMAND_GROUPS).flat().map(commandNameOf)])(
  'the help of `faultline %s` fits in 80 columns',
  async (command) => {
    const { code, stdout } = await quickly(`${command} --help`.trim())
    expect(code).toBe(0)
    expect(stdout.split('\n').filter((line) => line.length > 80)).toEqual([])
  },
)

test('the help of check leads with examples and seven flags', async () => {
  const [, , examples, common] = (await quickly('check --help')).stdout.split('\n\n')
  expect(examples).toMatch(/^Examples:/)
  expect(common!.match(/(?<=^ {2})--[a-z-]+/gm)!.join(' ')).toBe(
    '--quick --expected --config --property --runs --time-limit --html',
  )
})

test('help only names what few people need, which still works', async () => {
  const [main, check] = [(await quickly('--help')).stdout, (await quickly('check --help')).stdout]
  expect(main).toMatch(/Models:\n {2}init [\s\S]*\n {2}list [\s\S]*\n {2}check /)
  expect(main).not.toMatch(/^ {2}(spark|worker) /m)
  expect(main).toMatch(/command-line\.md: spark, worker\.\n$/)
  expect(check).not.toMatch(/^ {2}--scheduler/m)
  expect(check).toMatch(/command-line\.md: [^.]*--scheduler/)
  expect((await quickly('spark --help')).stdout).toMatch(/^ {2}check /m)
  const line = 'check two-phase-commit --runs 5 --states 0 --guided 0 --scheduler pos --property safety'
  expect((await quickly(line)).stdout).toContain('scheduler pos')
})

test('the tables of the manual are up to date', async () => {
  const { code, stdout, stderr } = await run(process.execPath, [at('tools/command-line.mjs')])
  expect(code, stderr).toBe(0)
  expect(readFileSync(at('docs/reference/command-line.md'), 'utf8'), 'run `npm run docs -- command-line`').toBe(stdout)
})
