/** Raised bounds in a check: which failures there count, how they are reported and saved, and how a suite states a bound. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { projectWith as projectWithFiles } from '../check-projects.js'
import { createLinkedProject, vitest } from '../docs-project.js'
import { faultline, filesIn, folder, model, quickly, reloading, repeating, shared } from '../run.js'
import { observe, projectWith, runShards } from '../sharded.js'

const ATTEMPTS = model('attempts.ts')
const oneLine = (text: string) => text.replaceAll(/\s+/g, ' ')
const check = (name: string, flags = '', cwd = folder()) =>
  quickly(`check ${ATTEMPTS}/${name} --quick --workers 1 ${flags}`, { cwd })
const jsonOf = async (name: string, flags = '') => JSON.parse((await check(name, `--json ${flags}`)).stdout)

describe('a bug beyond the declared bounds', () => {
  test.each([
    ['fifth', 5, 1],
    ['twentieth', 20, 1],
    ['fromSetting', 5, 1],
    ['stopsAtThird', 3, 1],
    ['stopsAtFifth', 5, 1],
    ['throwing', 5, 1],
  ])('fails %s with the lowest bound, and the printed command repeats that', async (name, timeouts, exit) => {
    const cwd = folder()
    const { code, stdout } = await check(name, '--no-database', cwd)
    expect(code).toBe(exit)
    expect(oneLine(stdout)).toContain(`when the bounds of usual are raised. It was found with ${timeouts} timeouts.`)
    expect(stdout).toContain(`add this option to the suite: { worlds: { bounds: { timeout: ${timeouts - 1} } } }\n`)
    const again = await repeating(/^ *To check it there: (.*)$/m.exec(stdout)![1]!, { cwd })
    expect(again.code).toBe(exit)
  })

  test('is a further target in JSON', async () => {
    const { verdict, targets } = await jsonOf('fifth')
    expect(verdict).toBe('invalid')
    expect(targets.at(-1)).toMatchObject({
      config: 'usual',
      verdict: 'invalid',
      bounds: { timeout: 5 },
      world: { needs: ['5 timeouts'], raised: { config: 'usual', bounds: { timeout: 5 } } },
    })
  })

  test('is a failure in JUnit, and has a page', async () => {
    const cwd = folder()
    await faultline(`check ${ATTEMPTS}/fifth --quick --workers 1 --junit j.xml --report pages`, { cwd })
    expect(readFileSync(join(cwd, 'j.xml'), 'utf8')).toMatch(/usual with raised bounds[\s\S]*<failure/)
    expect(readdirSync(join(cwd, 'pages')).join()).toContain('usual-with-raised-bounds')
  })

  test.each(['--config usual', '--faults {"loss":1}', '--vary', '--vary --scenarios 2', '--expected'])(
    'is found with %s',
    async (flags) => {
      const { code, stdout } = await check('fifth', flags)
      expect(code).toBe(1)
      expect(oneLine(stdout)).toContain('It was found with 5 timeouts.')
    },
  )

  test('has the same report on any number of workers, and from a merge of shards', async () => {
    const cwd = projectWith('attempts.ts')
    const command = 'check attempts.ts/fifth'
    const { report } = await observe(`${command} --workers 1`, cwd)
    expect(report.code).toBe(1)
    expect((await observe(`${command} --workers 3`, cwd)).report).toEqual(report)
    const merged = await observe(`merge ${(await runShards(command, 2, cwd)).results}`, cwd)
    expect(merged.report).toEqual(report)
    expect(merged.stderr).not.toContain('random runs')
  })
})

test('in Vitest, raised bounds fail the test of their property, and a world fails its own', async () => {
  const cwd = createLinkedProject()
  for (const name of ['attempts.ts', 'worlds.ts']) writeFileSync(join(cwd, name), readFileSync(model(name)))
  const source = `import { testSuite } from 'faultline/vitest'
import { fifth, limited } from './attempts.js'
import { own } from './worlds.js'
for (const suite of [fifth, limited, own]) testSuite(suite, { runs: 200 })`
  writeFileSync(join(cwd, 'bounds.test.ts'), source)
  const { stdout, stderr } = await vitest(cwd, './bounds')
  expect(stdout).toMatch(/Tests +2 failed \| 3 passed \| 3 skipped/)
  expect(stderr).toContain('It was found with 5 timeouts.')
  expect(stderr).toContain('add this option to the suite: { worlds: { bounds: { timeout: 4 } } }')
  expect(stderr).toContain('It was found with 5 requests.')
})

describe('a design passes', () => {
  test.each([
    ['mayStop', '', 26],
    ['readsSetting', '', 26],
    ['limited', '', 4],
    ['expecting', '', 3],
    ['unworldly', '', undefined],
    ['fifth', '--bounds {"timeout":1}', undefined],
    ['fromSetting', '--config {"retries":3}', undefined],
  ])('as %s %s, with bounds raised to %s', async (name, flags, timeout) => {
    const { verdict, targets } = await jsonOf(name, flags)
    expect({ verdict, timeout: targets[0].raisedBounds?.bounds.timeout }).toEqual({ verdict: 'valid', timeout })
  })

  test('with a report that says how far the bounds were raised', async () => {
    expect((await check('mayStop')).stdout).toMatch(/\d+ runs with raised bounds, of up to 26 timeouts/)
  })
})

describe('a violation that a list of names cannot speak of', () => {
  test('is shown, and is unknown', async () => {
    const { code, stdout } = await check('unlisted')
    expect(code).toBe(2)
    expect(stdout).toContain('bank.keys')
    expect(oneLine(stdout)).toMatch(/It was found with 5 timeouts\. Unknown: .*as a function/)
  })

  test('hides no failure', async () => {
    const { code, stdout } = await check('unlistedAndWrong')
    expect(code).toBe(1)
    expect(oneLine(stdout)).toContain("violates 'at most nine retries' when the bounds of usual are raised")
  })
})

test('the option that rules out a world with more timeouts also keeps the bound from being raised', async () => {
  const cwd = projectWith('attempts.ts')
  const command = 'check attempts.ts/withFields --quick --workers 1 --no-database'
  const { stdout } = await quickly(command, { cwd })
  expect(oneLine(stdout)).toContain('in a generated world')
  const option = /add this option to the suite: (.*)$/m.exec(stdout)![1]!
  writeFileSync(join(cwd, 'attempts.ts'), readFileSync(ATTEMPTS, 'utf8').replace(/\)\n$/, `  ${option},\n)\n`))
  expect((await reloading(command, { cwd })).code).toBe(0)
})

describe.each(['fifth', 'fromSetting'])('the saved failure of %s', (name) => {
  const saved = (cwd: string) => readdirSync(join(cwd, '.faultline')).filter((file) => file.endsWith('.json'))
  const command = `check attempts.ts/${name} --workers 1`
  const failure = shared(async () => {
    const cwd = projectWith('attempts.ts')
    const { stdout } = await quickly(`${command} --quick`, { cwd })
    return { files: filesIn(cwd), option: /add this option to the suite: (.*)$/m.exec(stdout)![1]! }
  })
  /** A single run of one step finds nothing by itself. */
  async function checkAfter(edit: (source: string, option: string) => string, flags = '--runs 1 --depth 1 --states 0') {
    const { files, option } = await failure()
    const cwd = projectWithFiles(files)
    expect(saved(cwd)).toHaveLength(1)
    writeFileSync(join(cwd, 'attempts.ts'), edit(readFileSync(ATTEMPTS, 'utf8'), option))
    return { ...(await quickly(`${command} ${flags}`, { cwd })), left: saved(cwd) }
  }

  test('is replayed, also if its configuration is named', async () => {
    const { code, stdout, left } = await checkAfter(
      (source) => source,
      '--runs 1 --depth 1 --states 0 --config usual --verbose',
    )
    expect({ code, left: left.length }).toEqual({ code: 1, left: 1 })
    expect(stdout).toContain(`${left[0]} still fails`)
  })

  test('is replayed in the configuration once that declares the higher bound', async () => {
    const { code, stdout, left } = await checkAfter((source) =>
      source.replace('retries : 2', 'retries : 6').replace('{ retries: 2', '{ retries: 6'),
    )
    expect(code).toBe(1)
    expect(stdout).toContain(left[0])
    expect(stdout).not.toContain('are raised')
  })

  test('is removed once the bug is fixed', async () => {
    const { code, left } = await checkAfter((source) => source.replace("set('key', 2)", "set('key', 1)"), '--quick')
    expect({ code, left }).toEqual({ code: 0, left: [] })
  })

  test('is set aside once the printed option is added, and the check passes', async () => {
    const declaration = new RegExp(`(export const ${name} = .*)\\)$`, 'm')
    const { code, left } = await checkAfter(
      (source, option) => source.replace(declaration, `$1, ${option})`),
      '--quick',
    )
    expect({ code, left }).toEqual({ code: 0, left: [] })
  })
})
