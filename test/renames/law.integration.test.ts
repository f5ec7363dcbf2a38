/** The law of renames: renaming one thing in an edited copy changes no exit code. */
import { describe, expect, test } from 'vitest'
import { splitCases } from '../harness/long-cases.js'
import { editedCopy, inCode } from './copy.js'
import { FAMILIES, type Family, KINDS, type Kind } from './families.js'

interface Case {
  readonly family: Family
  readonly kind: Kind | 'nothing'
}

const [NEW_CONFIG, NEW_PROPERTY] = ['renamed-config', 'renamed property']

function renamesOf({ family: { config, property, renames }, kind }: Case) {
  if (kind === 'nothing') return []
  if (kind === 'property') return [[property, NEW_PROPERTY] as const]
  if (kind !== 'configuration') return [inCode(renames[kind]!)]
  // A configuration is a key of `configs` and of `exhaustive`, and the value of `config`.
  const key = /^\w+$/.test(config)
    ? `(?<=const configs = \\{\\n  )${config}(?=,)|\\b${config}(?=: \\{\\})`
    : `'${config}'(?=:)`
  return [
    (source: string) =>
      source
        .replaceAll(
          new RegExp(key, 'g'),
          (name, at) => `'${NEW_CONFIG}'${source[at + name.length] === ',' ? `: ${name}` : ''}`,
        )
        .replaceAll(`config: '${config}'`, `config: '${NEW_CONFIG}'`),
  ]
}

async function renamedCopy(each: Case, design: 'correct' | 'buggy') {
  const { family, kind } = each
  return {
    ...(await editedCopy(family.name, ...family[design], ...renamesOf(each))),
    config: kind === 'configuration' ? NEW_CONFIG : family.config,
    property: kind === 'property' ? NEW_PROPERTY : family.property,
  }
}

async function expectExit(code: number, ending: Promise<{ code: number | null; report: string }>): Promise<void> {
  const ended = await ending
  expect(ended.code, ended.report).toBe(code)
  expect(ended.report).toMatch(code === 0 ? /passed/i : /VIOLATED/)
}

const EXIT_CODES = [
  ['correct', 0],
  ['buggy', 1],
] as const

const CASES = FAMILIES.flatMap((family) =>
  (['nothing', ...KINDS] as const)
    .filter((kind) => ['nothing', 'configuration', 'property'].includes(kind) || kind in family.renames)
    .map((kind): Case => ({ family, kind })),
)

/** Every landing runs each kind of rename in one family. */
const SAMPLE: Readonly<Record<Kind, string>> = {
  role: 'two-phase-commit',
  operation: 'multi-leader',
  message: 'order-saga',
  timer: 'idempotent-sink',
  'state field': 'two-phase-commit',
  configuration: 'order-saga',
  property: 'order-saga',
}

describe('with only the property of the bug selected', () => {
  splitCases(
    CASES,
    ({ family, kind }) => kind !== 'nothing' && SAMPLE[kind] === family.name,
    (cases) =>
      test.each(cases)('$family.name keeps its exit codes if $kind is renamed', async (each) => {
        for (const [design, code] of EXIT_CODES) {
          const { check, exhaust, config, property } = await renamedCopy(each, design)
          const flags = ['--config', config, '--property', property]
          await expectExit(code, check(...flags))
          expect(await exhaust(...flags), design).toBe(code === 0)
        }
      }),
  )
})

describe('with all properties', { tags: ['long'] }, () => {
  test.each(CASES)('$family.name keeps its exit codes if $kind is renamed', async (each) => {
    for (const [design, code] of EXIT_CODES) {
      const { check, config } = await renamedCopy(each, design)
      await expectExit(code, check('--config', config))
    }
  })
})

const OF_COMMIT = CASES.filter(({ family }) => family.name === 'two-phase-commit')

describe('in Vitest', { tags: ['long'] }, () => {
  // Each of these checks has the full budget, so only the renames that decide a comparison are repeated.
  const cases = OF_COMMIT.filter(({ kind }) => ['role', 'operation', 'message', 'property'].includes(kind))

  test.each(cases)('$family.name keeps its exit codes if $kind is renamed', async (each) => {
    for (const [design, code] of EXIT_CODES) {
      const copy = await renamedCopy(each, design)
      await expectExit(code, copy.test(copy.config, copy.property))
    }
  })
})

describe('a planted bug', { tags: ['long'] }, () => {
  test.each(OF_COMMIT)('of $family.name is still caught if $kind is renamed', async (each) => {
    const { checkPlantedBug } = await renamedCopy(each, 'correct')
    await expectExit(0, checkPlantedBug('decision-not-logged'))
  })
})
