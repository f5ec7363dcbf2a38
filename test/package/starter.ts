/** Follows the README of the project that `faultline init` writes. */
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { REPOSITORY } from '../cli/docs-project.js'
import { sh, succeeds } from './npm.js'

/** `app` is such a project, with the package installed. */
export function describeStarter(app: string): void {
  describe('the project that init makes', () => {
    const readme = () => readFileSync(join(app, 'README.md'), 'utf8')
    const model = join(app, 'model.ts')
    /** Returns the edit that the README describes. */
    function change(): { from: string; to: string } {
      const [, from, to] = /```diff\n-(.*)\n\+(.*)\n```/.exec(readme())!
      return { from: from!, to: to! }
    }
    function edit(from: string, to: string): void {
      const text = readFileSync(model, 'utf8')
      expect(text.split(from)).toHaveLength(2)
      writeFileSync(model, text.replace(from, to))
    }

    test('depends on the same versions as this release', () => {
      const own = JSON.parse(readFileSync(join(REPOSITORY, 'package.json'), 'utf8'))
      const made = JSON.parse(readFileSync(join(app, 'package.json'), 'utf8'))
      // npm has replaced the faultline specifier with the installed tarball.
      expect(made.dependencies).toMatchObject({ immutable: own.dependencies.immutable })
      const { 'fast-check': fastCheck } = own.dependencies
      const { typescript, vitest } = own.devDependencies
      expect(made.devDependencies).toEqual({ 'fast-check': fastCheck, typescript, vitest })
      expect(made).toMatchObject({ name: 'my-app', type: 'module', scripts: { test: 'vitest run' } })
      expect(existsSync(join(app, '.npmrc'))).toBe(false)
    })

    test('type-checks as it is', async () => {
      await succeeds(sh(app, 'npx tsc --checkers 1'))
    })

    test('every command of its README behaves as described', { tags: ['long'] }, async () => {
      const [before, after] = readme().split('```diff')
      const commands = (text: string) =>
        [...text.matchAll(/```sh\n([\s\S]*?)```/g)].flatMap(([, block]) => block!.trim().split('\n'))
      expect(commands(before!)).toEqual(['npm install', 'npm test', 'npx faultline check model.ts --expected'])
      for (const command of commands(before!).slice(1)) await succeeds(sh(app, command))

      const { from, to } = change()
      edit(from, to)
      const [fails, draws, replays, fixed, ...others] = commands(after!)
      expect(others).toEqual([])
      const failed = await sh(app, fails!)
      expect(failed.code).toBe(1)
      expect(failed.stdout).toMatch(/Tests +2 failed \| 2 passed \| 2 skipped/)
      const picture = /VIOLATED: no write is carried out twice[\s\S]*?\n {2}Found: [\s\S]*?\(shrunk from \d+\)/.exec(
        `${failed.stdout}${failed.stderr}`,
      )?.[0]
      expect(picture).toMatch(/\d+ steps \(shrunk from \d+\)/)
      const drawn = await sh(app, draws!)
      expect(drawn.code).toBe(1)
      expect(picture).toMatch(/ model\.ts:\d+\n/)
      expect(drawn.stdout).toContain(picture)
      expect(failed.stderr).toMatch(/❯ model\.ts:\d+:\d+\n[\s\S]*?\d+\| .*always/)
      const replayed = await sh(app, replays!)
      expect(replayed.code).toBe(1)
      expect(replayed.stdout).toContain("reproduced: 'no write is carried out twice' is violated")
      edit(to, from)
      const again = await succeeds(sh(app, fixed!))
      expect(again.stdout.match(/no\s+longer\s+fails:\s+removed/g)).toHaveLength(2)
      expect(readdirSync(join(app, '.faultline')).sort()).toEqual(['.gitignore', 'witnesses'])
    })

    test('the command that a failing test prints works for names with special characters', {
      tags: ['long'],
    }, async () => {
      const broken = join(app, 'broken model.ts')
      const { from, to } = change()
      const text = readFileSync(model, 'utf8')
        .replace(from, to)
        .replace("'no write is carried out twice'", '`no client\'s write is "applied" twice ($HOME)`')
        .replace('configs: { default: {} }', "configs: { 'as it is': {} }")
      writeFileSync(broken, text)
      writeFileSync(
        join(app, 'broken.test.ts'),
        `import { testSuite } from 'faultline/vitest'
       import { retryingRegisterSuite } from './broken model.js'
       testSuite(retryingRegisterSuite, { seed: 7, depth: 40, runs: 600 })`,
      )
      // A suite that no file exports can be rerun only through its test.
      writeFileSync(
        join(app, 'local.test.ts'),
        text
          .replace('export const', 'const')
          .concat(`\nimport { testSuite } from 'faultline/vitest'\ntestSuite(retryingRegisterSuite, { runs: 50 })\n`),
      )
      const failed = await sh(app, 'npx vitest run broken local')
      expect(failed.code).toBe(1)
      const printed = `${failed.stdout}${failed.stderr}`
      const commands = [...printed.matchAll(/^again: (.*)$/gm)].map(([, command]) => command!)
      const copied = commands.find((command) => command.includes('faultline check') && command.includes('HOME'))!
      expect(copied).toContain("--model-file 'broken model.ts'")
      expect(copied).toContain('--depth 40')
      const again = await sh(app, copied)
      expect(again.code, again.stderr).toBe(1)
      expect(copied).toMatch(/--seed 7 --path \d+/)
      expect(printed).toContain(/VIOLATED: [\s\S]*?\d+ steps \(shrunk from \d+\)/.exec(again.stdout)![0])

      const local = commands.find(
        (command) => command.includes('vitest run local.test.ts') && command.includes('HOME'),
      )!
      expect(printed).toContain('testSuite(suite, { file })')
      const rerun = await sh(app, local)
      expect(rerun.code).toBe(1)
      expect(rerun.stdout).toMatch(/Tests +1 failed \| \d+ skipped/)
      for (const name of ['broken model.ts', 'broken.test.ts', 'local.test.ts']) rmSync(join(app, name))
    })
  })
}
