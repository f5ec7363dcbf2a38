/** Follows docs/real-code/databases.md, and the README of `init --postgres`, with the installed package. */
import { mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { blocksOf, sectionOf } from '../cli/markdown.js'
import { LONG } from '../cli/run.js'
import type { Installation } from './async-guide.js'

const read = (...path: string[]): string => readFileSync(join(...path), 'utf8')
const withoutVersion = (text: string): string => text.replace(/PostgreSQL [\d.]+/, 'PostgreSQL')

export function describePostgresGuide({ app, sh, install }: Installation): void {
  const parent = join(app, 'database')
  const shop = join(parent, 'shop')

  async function outputOf(cwd: string, command: string, exitCode: number): Promise<string> {
    const { code, stdout, stderr } = await sh(cwd, command)
    expect(code, `${command}\n${stdout}${stderr}`).toBe(exitCode)
    return stdout + stderr
  }

  /** Stands in for both installations: links the shared one, and installs the packages that it lacks in `parent`. */
  async function shareInstallation(): Promise<void> {
    const { dependencies, devDependencies } = JSON.parse(read(shop, 'package.json'))
    const drizzle = JSON.parse(read(import.meta.dirname, '../../real-code/test/libraries/packages/package.json'))
      .dependencies['drizzle-orm']
    const { '@types/node': node, '@types/pg': types } = devDependencies
    const needed = { pg: dependencies.pg, 'drizzle-orm': drizzle, '@types/node': node, '@types/pg': types }
    writeFileSync(join(parent, 'package.json'), JSON.stringify({ devDependencies: needed }))
    await install(parent)
    symlinkSync(join(app, 'node_modules'), join(shop, 'node_modules'))
  }

  // The later tests use the project of the first, so all need one tier.
  describe('the guide to PostgreSQL', { tags: ['long'], timeout: 5 * LONG.testMs }, () => {
    afterAll(() => rmSync(parent, { recursive: true, force: true }))

    test('each command ends as described, and the lost update fits in 30 lines', async () => {
      mkdirSync(parent)
      let [cwd, printed] = [parent, '']
      const page = read(app, 'node_modules/faultline/docs/real-code/databases.md')
      for (const { language, text } of blocksOf(sectionOf(page, 'Code against a real PostgreSQL'))) {
        if (language === 'typescript') {
          const [, name, code] = /^\/\/ (\S+)\n([\s\S]*)/.exec(text)!
          for (const part of code!.split('// …\n')) expect(read(shop, name!)).toContain(part)
        } else if (language === 'text') {
          expect(withoutVersion(printed)).toContain(withoutVersion(text))
          expect(printed.slice(0, printed.indexOf('\nagain:')).split('\n').length).toBeLessThanOrEqual(30)
        } else
          for (const command of text.trim().split('\n')) {
            if (command.startsWith('cd ')) cwd = join(cwd, command.slice('cd '.length))
            else if (command === 'npm install') await shareInstallation()
            else if (!command.startsWith('npm install '))
              printed = await outputOf(cwd, command, command.includes('--config buggy') ? 1 : 0)
            if (command.includes(' exhaust '))
              expect(printed).toMatch(/every reachable state[\s\S]*assumptions about atomic SQL statements/)
          }
      }
    })

    test("the starter's README breaks it in Vitest, and replays the failure", async () => {
      const [, diff, ...rest] = blocksOf(read(shop, 'README.md')).map(({ text }) => text.trimEnd().split('\n'))
      const [correct, broken] = diff!.map((line) => line.slice(1))
      const [fails, finds, replays] = rest.flat()
      writeFileSync(
        join(shop, 'shop.ts'),
        read(shop, 'shop.ts').replace(correct!, () => broken!),
      )
      const failed = await outputOf(shop, fails!, 1)
      expect(failed).toMatch(/Tests +1 failed \| .*\(4\)/)
      expect(failed).toMatch(
        /server\d\/0\.1 +select stock from products where id = 'lamp' → \(stock: 1\) +shop\.ts:\d+/,
      )
      await outputOf(shop, finds!, 1)
      expect(await outputOf(shop, replays!, 1)).toContain("reproduced: 'the last lamp is sold once' is violated")
    })
  })
}
