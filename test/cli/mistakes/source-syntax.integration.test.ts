/** What the guards find in a model does not depend on the unrelated syntax around it, or on how its file is encoded. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { quickly } from '../run.js'

const folder = mkdtempSync(join(tmpdir(), 'faultline-syntax-'))
afterAll(() => rmSync(folder, { recursive: true }))

const modelWith = ({ top = '', step = '', holds = 'true' }) => `import { always, suite, vocabulary } from 'faultline'
import { Record } from 'immutable'
${top}
const { role, next, send, protocol } = vocabulary()
const Desk = Record({ tickets: 0 })
const desk = role({
  init: () => next(Desk(), send('desk', { type: 'book' }), send('desk', { type: 'note', text: 'a' })),
  receive: {
    note: (state) => next(state),
    book: (state) => {
      ${step}
      return next(state.set('tickets', 1))
    },
  },
})
const booking = protocol({ name: 'booking', roles: { desk }, cluster: () => ({ desk: 1 }), configs: { one: {} }, workload: () => [] })
export const checks = suite(booking, [always('tested', ({ nodes, inFlight }) => nodes.desk[0].tickets < 2 && ${holds})]) /* end */`

let fileCount = 0
async function exhaust(source: string, extension = 'ts') {
  const file = `model${fileCount++}.${extension}`
  writeFileSync(join(folder, file), source)
  return { file, ...(await quickly(['exhaust', file, '--workers', '1', '--no-database'], { cwd: folder })) }
}

const SEND = "send('desk', { type: 'note' })"
/** Only one message type has the field, which the guards learn from the source. */
const READS_OPTIONAL_FIELD = "inFlight.every(({ message }) => message.text !== 'b')"

async function expectDroppedSend(source: string, extension?: string): Promise<void> {
  const { code, stderr, file } = await exhaust(source, extension)
  const line = source.slice(0, source.indexOf(SEND)).split(/\r\n|[\r\n\u2028]/).length
  expect(stderr).toContain('is created but not returned')
  expect(stderr).toContain(`${file}:${line})`)
  expect(code).toBe(254)
}

async function expectQuietPass(source: string, extension?: string): Promise<void> {
  const { code, stdout, stderr } = await exhaust(source, extension)
  expect(stdout).not.toContain('warning')
  expect(code, stderr).toBe(0)
}

describe.each([
  ['a regular expression with /*', "const trim = (text: string) => text.replace(/\\/*$/, '')"],
  ['a regular expression with quotes and brackets', 'const marks = /[`\'"({]/'],
  ['a division', 'const [a, b] = [4, 2], ratio = a! / b /* ` */ / 2'],
  ['nested templates', 'const text = `a $' + '{`/* $' + "{'`'}`} //`"],
  ['code in comments', "// send(`\n/* it's next(state) { */"],
  ['generics and assertions', 'const same = <T,>(x: T) => <T>x, table = new Map<string, Array<() => void>>()'],
  ['declarations', 'enum Kind { A }\nnamespace N { export const x = 1n }\nclass C { constructor(readonly x: 1) {} }'],
  ['a line separator in a comment', '/* a\u2028b */'],
])('after %s', (_, top) => {
  test('a dropped send is an error', () => expectDroppedSend(modelWith({ top, step: SEND })))
  test('a correct model passes', () => expectQuietPass(modelWith({ top, holds: READS_OPTIONAL_FIELD })))
})

const toCommonJs = (source: string): string =>
  source.replace(/import (.*) from (.*)/g, 'const $1 = require($2)').replace('export const checks', 'exports.checks')

describe.each<[string, string, (source: string) => string]>([
  ['CRLF', 'ts', (source) => source.replaceAll('\n', '\r\n')],
  ['CR', 'ts', (source) => source.replaceAll('\n', '\r')],
  ['a byte order mark and one line', 'ts', (source) => `\ufeff${toOneLine(source)}`],
  ['a byte order mark and one line', 'mjs', (source) => `\ufeff${toOneLine(source)}`],
  ['a shebang', 'mts', (source) => `#!/usr/bin/env node\n${source}`],
  ['require', 'cjs', toCommonJs],
])('with %s in a .%s file', (_, extension, encode) => {
  test('a dropped send is an error', () => expectDroppedSend(encode(modelWith({ step: `${SEND};` })), extension))
  test('a correct model passes', () => expectQuietPass(encode(modelWith({ holds: READS_OPTIONAL_FIELD })), extension))
})

const toOneLine = (source: string): string => source.replace(/\n(?=import|const|export)/g, ';').replaceAll('\n', '')

test.each([
  `state.tickets === 0 && ${SEND}`,
  `state.tickets > 0 ? null : ${SEND}`,
  `;(${SEND} as unknown)`,
  `;['desk'].map(() => ${SEND})`,
  `switch (state.tickets) { case 0: ${SEND} }`,
  `const effects = { send }; effects.${SEND}`,
])('an effect whose value is unused is an error: %s', (step) => expectDroppedSend(modelWith({ step })))

describe("a handler's unknown field", () => {
  writeFileSync(
    join(folder, 'other.ts'),
    "import { Record } from 'immutable'\nexport const Other = Record({ total: 0 })\nexport const limit = 1",
  )
  writeFileSync(join(folder, 'limits.ts'), 'export const limit = 1')
  const step = 'if (state.total > 1) return next(state)'

  test.each([
    ['an unused import of a class that has it', "import { Other } from './other.js'"],
    ['an unused import of a shipped model', "import { raft } from 'faultline/models/raft'"],
    ['an import without such a class', "import { limit } from './limits.js'\nexport const most = limit"],
  ])('is an error with %s', async (_, top) => {
    const { code, stderr } = await exhaust(modelWith({ top, step }))
    expect(stderr).toContain("the field 'total', which does not exist")
    expect(code).toBe(254)
  })

  test('is a warning if the model uses a class that has it', async () => {
    const top = "import { Other } from './other.js'\nexport const other = Other()"
    const { code, stdout } = await exhaust(modelWith({ top, step }))
    expect(stdout).toMatch(/warning: .*uses the field 'total'/)
    expect(code).toBe(0)
  })
})

describe('a file that runs, but that the parser rejects', () => {
  /** The compiler ignores this type error. */
  const top = 'class Plain { override method() {} }'

  test('is an error if it is needed to judge suspicious code', async () => {
    const { code, stderr, file } = await exhaust(modelWith({ top, step: SEND }))
    expect(stderr).toContain('Faultline cannot parse it')
    expect(stderr).toContain(`${file}:3)`)
    expect(code).toBe(254)
  })

  test('is otherwise named in a warning', async () => {
    const { code, stdout, file } = await exhaust(modelWith({ top }))
    expect(stdout).toContain(`warning: ${file}:3: cannot be checked for mistakes`)
    expect(code).toBe(0)
  })

  test('is named in a warning if the model imports it', async () => {
    writeFileSync(join(folder, 'unparsed.ts'), top)
    const holds = 'inFlight.every(({ message }) => !(message.amount > 1))'
    const { stdout } = await exhaust(modelWith({ top: "import './unparsed.js'", holds }))
    expect(stdout).toContain('warning: unparsed.ts:1: cannot be checked for mistakes')
  })
})
