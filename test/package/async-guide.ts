/** Follows docs/real-code/async-code.md, and the README of `init --async`, with the installed package. */
import { existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { blocksOf } from '../cli/markdown.js'
import { type Ended, filesIn, LONG } from '../cli/run.js'

export interface Installation {
  /** A project that `init` made, with the package and its dependencies installed. */
  readonly app: string
  readonly sh: (cwd: string, command: string) => Promise<Ended>
  readonly install: (cwd: string) => Promise<unknown>
}

const read = (...path: string[]): string => readFileSync(join(...path), 'utf8')

/** Returns the first counterexample, from its heading to the end of its diagram. */
function diagramIn(output: string): string {
  const diagram = /VIOLATED: [\s\S]*?\n {2}Found: [^;]*; \d+ steps/.exec(output)?.[0]
  expect(diagram, output).toBeDefined()
  return diagram!
}

export function describeAsyncGuide({ app, sh, install }: Installation): void {
  const parent = join(app, 'async')
  const shop = join(parent, 'shop')
  /** The output of each command of the guide. */
  const outputs = new Map<string, string>()

  async function outputOf(cwd: string, command: string, exitCode: number): Promise<string> {
    const { code, stdout, stderr } = await sh(cwd, command)
    expect(code, `${command}\n${stdout}${stderr}`).toBe(exitCode)
    return stdout + stderr
  }

  /** Stands in for `npm install`: links the shared installation, and installs the packages that it lacks in `parent`. */
  async function shareInstallation(): Promise<void> {
    const [own, shared] = [shop, app].map((project) => JSON.parse(read(project, 'package.json')))
    expect(Object.keys(own.dependencies)).toEqual(['faultline'])
    const missing = Object.entries(own.devDependencies).filter(
      ([name, range]) => shared.devDependencies[name] !== range,
    )
    writeFileSync(join(parent, 'package.json'), JSON.stringify({ devDependencies: Object.fromEntries(missing) }))
    await install(parent)
    symlinkSync(join(app, 'node_modules'), join(shop, 'node_modules'))
  }

  /** A code block is an excerpt of the file that it names, or a file for the reader to write. */
  function quoteOrWrite(block: string): void {
    const [, name, code] = /^\/\/ (\S+)\n([\s\S]*)/.exec(block)!
    if (existsSync(join(shop, name!)))
      for (const part of code!.split('// …\n')) expect(read(shop, name!)).toContain(part)
    else writeFileSync(join(shop, name!), block)
  }

  // The later tests use the project of the first, so all need one tier.
  describe('the guide to async code', { tags: ['long'], timeout: 5 * LONG.testMs }, () => {
    beforeAll(() => void mkdirSync(parent))
    afterAll(() => rmSync(parent, { recursive: true, force: true }))

    test('each command ends as described, and prints what the guide shows', async () => {
      let [cwd, printed] = [parent, '']
      for (const { language, text } of blocksOf(read(app, 'node_modules/faultline/docs/real-code/async-code.md'))) {
        if (language === 'typescript') quoteOrWrite(text)
        else if (language === 'text') for (const part of text.split(/^…\n/m)) expect(printed).toContain(part)
        else {
          printed = ''
          for (const command of text.trim().split('\n')) {
            if (command.startsWith('cd ')) cwd = join(cwd, command.slice('cd '.length))
            else if (command === 'npm install') await shareInstallation()
            else outputs.set(command, await outputOf(cwd, command, /--config buggy|vitest run/.test(command) ? 1 : 0))
            printed += outputs.get(command) ?? ''
          }
        }
      }
      expect(read(shop, 'charge.html')).toContain('no order is charged twice')
      const proofs = [...outputs].filter(([command]) => command.includes(' exhaust '))
      expect(proofs).toHaveLength(3)
      for (const [command, output] of proofs) {
        expect(output, command).toMatch(/Proved for this scope(, up to tick 2)?: all [\d,]+ states/)
        expect(output, command).toMatch(/ \d proved, 2 reached /)
      }
    })

    test('Vitest shows the same counterexample as the command line', () => {
      const expected = diagramIn(outputs.get('npx faultline check checkout.check.ts --config buggy')!)
      const output = outputs.get('npx vitest run checkout')!
      expect(diagramIn(output)).toBe(expected)
      expect(output.match(/ FAIL .*/g)).toEqual([expect.stringContaining('buggy')])
    })

    test('the traces are identical on one and two workers', async () => {
      const traces: Record<string, string>[] = []
      for (const workers of [1, 2]) {
        const out = `workers-${workers}`
        // Runs are distributed in batches of 500, so the default number would leave the second worker idle.
        const flags = `--config buggy --runs 1000 --states 0 --no-database --quiet --workers ${workers} --out ${out}`
        await outputOf(shop, `npx faultline check checkout.check.ts ${flags}`, 1)
        traces.push(filesIn(join(shop, out)))
      }
      expect(Object.keys(traces[0]!).length).toBeGreaterThan(0)
      expect(traces[1]).toEqual(traces[0])
    })

    test('the check script stops at a type error, before it checks', async () => {
      // `shop` cannot be reused: the script checks every file, and the guide left buggy examples there.
      const starter = join(parent, 'starter')
      await outputOf(parent, 'npx faultline init --async starter', 0)
      symlinkSync(join(app, 'node_modules'), join(starter, 'node_modules'))
      const slip = join(starter, 'slip.ts')
      writeFileSync(slip, 'enum Outcome { Committed }\nexport const outcome = Outcome.Commited\n')
      const refused = await sh(starter, 'npm run check').finally(() => rmSync(slip))
      expect(refused.stdout).toContain("Property 'Commited' does not exist")
      expect(refused.stdout).not.toContain('Passed')
      expect(refused.code).not.toBe(0)
      expect(await outputOf(starter, 'npm run check -- --runs 20 --states 100', 0)).toContain('Passed')
    })

    test('the check script also covers the files that the guide added', async () => {
      const output = await outputOf(shop, 'npm run check -- --runs 20 --states 100', 1)
      expect(output).toContain('Failed: checkout (buggy) in checkout.check.ts')
    })

    test('the starter and the examples type-check, without casts', async () => {
      await outputOf(shop, 'npm run typecheck -- --checkers 1', 0)
      const sources = await outputOf(shop, 'cat *.ts', 0)
      expect(sources).toContain('class BookingService')
      const code = sources.replaceAll(/\/\*[\s\S]*?\*\/|\/\/ .*|^import .*/gm, '')
      expect(code).not.toMatch(/\b(as|any)\b/)
      expect(sources).not.toContain('@ts-')
    })

    test("the starter's README breaks it, replays the failure and proves the fix", async () => {
      await outputOf(shop, 'rm checkout.test.ts', 0)
      const [, diff, ...rest] = blocksOf(read(shop, 'README.md')).map(({ text }) => text.trimEnd().split('\n'))
      const [correct, broken] = diff!.map((line) => line.slice(1))
      const [fails, draws, replays, proves, ...others] = rest.flat()
      expect(others).toEqual([])
      const source = read(shop, 'booking.ts')
      writeFileSync(join(shop, 'booking.ts'), source.replace(correct!, broken!))
      const failed = await outputOf(shop, fails!, 1)
      expect(failed).toMatch(/Tests +1 failed \| 1 passed \| 2 skipped/)
      expect(failed).toMatch(/ booking\.ts:\d+/)
      expect(diagramIn(await outputOf(shop, draws!, 1))).toBe(diagramIn(failed))
      expect(await outputOf(shop, replays!, 1)).toContain("reproduced: 'no seat is booked twice' is violated")
      writeFileSync(join(shop, 'booking.ts'), source)
      expect(await outputOf(shop, proves!, 0)).toMatch(/booked twice +always +proved/)
    })
  })
}
