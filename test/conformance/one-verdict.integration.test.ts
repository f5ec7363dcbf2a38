/** On each case of `history` with one file, the library and the matchers give the verdict that the command must give. */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { expect, test } from 'vitest'
import { checkNamed } from '../../runner/history/flags.js'
import { type GivenFlags, verdictsOfFile } from '../histories/one-verdict.js'
import { data, isDataAbsent } from './data.js'
import { reportMissing } from './missing.js'

const VERDICT_BY_CODE: Readonly<Record<string, string>> = { 0: 'valid', 1: 'invalid', 2: 'unknown' }
const TEXT = { type: 'string' } as const
/** Larger files are there to test limits. */
const BYTES_MAX = 200_000

interface Case {
  readonly name: string
  readonly file: string
  readonly flags: GivenFlags
  readonly verdicts: readonly string[]
}

function caseOf(inputs: string, row: string): Case[] {
  const [folder, command, codes] = row.split('\t') as [string, string, string]
  const [name, ...args] = command.split(' ')
  const verdicts = codes.split('|').map((code) => VERDICT_BY_CODE[code])
  if (name !== 'history' || !verdicts.every((verdict) => verdict !== undefined)) return []
  const options = { check: TEXT, model: TEXT, initial: TEXT, workers: TEXT, 'time-limit': TEXT }
  const { values, positionals } = parseArgs({ args, options, strict: false })
  const { check, model, initial } = values as GivenFlags
  const at = (path: string): string => join(data, inputs, folder, path)
  const file = at(positionals[0]!)
  const size = positionals.length === 1 ? statSync(file, { throwIfNoEntry: false }) : undefined
  if (!size?.isFile() || size.size > BYTES_MAX || file.endsWith('.gz')) return []
  const flags = {
    ...(check !== undefined && { check: checkNamed(check) }),
    ...(model !== undefined && { model: existsSync(at(model)) ? at(model) : model }),
    ...(initial !== undefined && { initial }),
  }
  return [{ name: `${inputs}/${folder}: ${command}`, file, flags, verdicts }]
}

if (isDataAbsent) reportMissing()
else {
  const cases = readdirSync(data)
    .filter((inputs) => existsSync(join(data, inputs, 'CASES.tsv')))
    .flatMap((inputs) =>
      readFileSync(join(data, inputs, 'CASES.tsv'), 'utf8')
        .trimEnd()
        .split(/\r?\n/)
        .slice(1)
        .flatMap((row) => caseOf(inputs, row)),
    )

  test('there are cases', () => {
    expect(cases.length).toBeGreaterThan(100)
  })

  test.for(cases)('$name', async ({ file, flags, verdicts }) => {
    const found = await verdictsOfFile(file, flags)
    expect(verdicts).toContain(found.command)
    expect(found).toEqual(Object.fromEntries(Object.keys(found).map((way) => [way, found.command])))
  })
}
