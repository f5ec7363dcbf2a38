/** Runs library scripts with tsx, as docs/reference/library.md describes, in both module formats. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { blocks, REPOSITORY } from '../cli/docs-project.js'
import { LONG, run } from '../cli/run.js'

export const TSX = join(REPOSITORY, 'node_modules/tsx/dist/cli.mjs')

const PAYMENTS = blocks('README.md', 'ts')[0]!
const CHARGE = "send('bank', { type: 'charge' })"

/** Mistakes in the README's model, as [name, original text, replacement, error]. Each would hide the model's bug. */
const MISTAKES = [
  ['misspelt', 'nodes.bank[0]!.charges <= 1', '!(nodes.bank[0]!.chrages > 1)', 'did you mean charges'],
  ['dropped', `next(state, ${CHARGE})`, `{ ${CHARGE}; return next(state) }`, 'created but not returned'],
] as const

/** Prints a line for `check` and for `exhaust`: first of the script's own suite, then of a file on worker threads. */
const script = (model: string, file: string): string => `${model}
import { check, exhaust } from 'faultline/api'
async function main() {
  for (const [target, options] of [[checks, {}], ['${file}', { workers: 2 }]])
    for (const search of [check, exhaust])
      console.log(await search(target, options).then(({ verdict }) => verdict, ({ message }) => message.split('\\n')[0]))
}
main()
`

/** Has the name of a shipped suite and of its first property, which holds in the original. */
const CHANGED_COPY = `import { always } from 'faultline'
import { check } from 'faultline/api'
import { catalogue } from 'faultline/properties'
const shipped = catalogue.find(({ protocol }) => protocol.name === 'two-phase-commit')
const copy = { ...shipped, variants: [], properties: [always(shipped.properties[0].name, () => false)] }
check(copy, { config: 'willing', runs: 50, states: 100 }).then(({ verdict }) => console.log(verdict))
`

/** Each suite depends on something that a second copy of Faultline would not share: a symbol, an error class, a table. */
const MACHINES = `import { always, assert } from 'faultline'
import { check, exhaust } from 'faultline/api'
import { ANY, oneOf, variables } from 'faultline/machine'
import { eventually, machineSuite } from 'faultline/properties'
const { machine } = variables(() => ({ x: oneOf(0, 1, 2) }))
const suiteOf = (step, property) =>
  machineSuite(machine({ name: 'm', configs: { only: {} }, init: () => ({ x: 0 }), actions: () => ({ step }) }), [property])
const toggle = ({ x }) => ({ x: 1 - x })
async function main() {
  for (const target of [
    suiteOf(toggle, always('below 2', ({ x }) => x < 2)),
    suiteOf(() => ({ x: ANY }), always('below 2', ({ x }) => x < 2)),
    suiteOf(({ x }) => { assert(x === 0); return { x: 1 } }, always('below 2', ({ x }) => x < 2)),
    suiteOf(toggle, eventually('reaches 2', ({ x }) => x === 2)),
  ])
    console.log((await check(target, { runs: 30 })).verdict, (await exhaust(target)).verdict)
}
main()
`

/** `installed` is a project that has the package. */
export function describeTsxScripts(installed: string): void {
  describe.each(['module', 'commonjs'])('tsx in a project of type %s', (type) => {
    const cwd = join(installed, `tsx-${type}`)

    /** Writes the files, and runs the first. */
    async function tsx(files: Readonly<Record<string, string>>): Promise<string> {
      mkdirSync(cwd, { recursive: true })
      for (const [name, text] of Object.entries({ ...files, 'package.json': JSON.stringify({ type }) }))
        writeFileSync(join(cwd, name), text)
      const args = [TSX, Object.keys(files)[0]!]
      const { code, stdout, stderr } = await run(process.execPath, args, { cwd, env: { NO_COLOR: '1' }, ...LONG })
      expect(code, stderr).toBe(0)
      return stdout
    }

    test('runs the script of the manual', async () => {
      const commits = blocks('docs/reference/library.md', 'ts').find((block) => block.startsWith('// commits.ts\n'))!
      const printed = await tsx({ 'commits.ts': commits })
      expect(printed).toMatch(/^invalid\n✗ VIOLATED: nobody commits[\s\S]*\nfails at step [1-9]\d*\n$/)
    })

    test('finds a bug in a suite of the script, and in a model file', { tags: ['long'] }, async () => {
      const printed = await tsx({ 'script.ts': script(PAYMENTS, 'payments.ts'), 'payments.ts': PAYMENTS })
      expect(printed).toBe('invalid\n'.repeat(4))
    })

    test('checks a changed copy of a shipped suite, not the original', { tags: ['long'] }, async () => {
      expect(await tsx({ 'copy.ts': CHANGED_COPY })).toBe('invalid\n')
    })

    test.each(MISTAKES)(
      'refuses the %s model at its line',
      { tags: ['long'] },
      async (name, original, replacement, error) => {
        const model = PAYMENTS.replace(original, replacement)
        const line = model.split('\n').findIndex((text) => text.includes(replacement)) + 1
        const [own, other] = [`${name}-script.ts`, `${name}.ts`]
        const printed = await tsx({ [own]: script(model, other), [other]: model })
        expect(printed.trimEnd().split('\n')).toEqual(
          [own, own, other, other].map((file) => expect.stringMatching(`${error}.*\\(${file}:${line}\\)$`)),
        )
      },
    )

    test('checks plain machines, with assertions and liveness', { tags: ['long'] }, async () => {
      expect(await tsx({ 'machines.ts': MACHINES })).toBe(`valid valid\n${'invalid invalid\n'.repeat(3)}`)
    })

    if (type === 'module') return

    const located = (file: string, error: string) => `${error}.*\\(${file}:\\d+\\)$`
    // Where tsx keeps the source lines, which depends on the release of Node, the mistake itself is reported.
    const refused = (file: string, error: string) =>
      expect.stringMatching(`^${file}: cannot be checked for mistakes, because tsx hides|${located(file, error)}`)

    test.each(MISTAKES)(
      'refuses the %s model in an .mts script, with advice that works',
      { tags: ['long'] },
      async (name, ...mistake) => {
        const [original, replacement, error] = mistake
        async function importInto(own: string, file: string): Promise<string[]> {
          const text = script(`import { checks } from './${file}'`, file)
          return (await tsx({ [own]: text, [file]: PAYMENTS.replace(original, replacement) })).trimEnd().split('\n')
        }
        const [ts, mts] = [`${name}-imported.ts`, `${name}-imported.mts`]
        const [inTs, inMts] = [ts, mts].map((file) => expect.stringMatching(located(file, error)))
        expect(await importInto('mixed.mts', ts)).toEqual([refused(ts, error), refused(ts, error), inTs, inTs])
        expect(await importInto('same.ts', ts)).toEqual(Array(4).fill(inTs))
        expect(await importInto('same.mts', mts)).toEqual(Array(4).fill(inMts))
      },
    )

    test('refuses a mistake in a CommonJS helper of a property, rather than report a violation', async () => {
      const model = PAYMENTS.replace(MISTAKES[0][1], 'isChargedOnce(nodes.bank[0]!)')
      const printed = await tsx({
        'with-helper.mts': script(`import { isChargedOnce } from './helper.ts'\n${model}`, 'payments.ts'),
        'helper.ts': 'export const isChargedOnce = (bank: any) => !(bank.chrages > 1)\n',
        'payments.ts': PAYMENTS,
      })
      const refusal = refused('helper.ts', MISTAKES[0][3])
      expect(printed.trimEnd().split('\n')).toEqual([refusal, refusal, 'invalid', 'invalid'])
    })
  })
}
