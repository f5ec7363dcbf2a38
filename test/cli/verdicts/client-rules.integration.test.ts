/** Generated workloads blame no design for breaking a rule of its clients, and hide no bug that whole lists have. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { model, quickly, reloading } from '../run.js'
import { projectWith } from '../sharded.js'

const RULES = model('client-rules.ts')
const ADVICE = 'give the field clients the option whole: true'

async function check(name: string, flags = '--quick') {
  const { code, stdout } = await quickly(`check ${RULES}/${name} --workers 1 ${flags}`)
  return { code, stdout, text: stdout.replaceAll(/\s+/g, ' ') }
}

describe.each(['--quick', '--vary --scenarios 20 --runs 20'])('with %s', (flags) => {
  test.each(['ordered', 'tickets', 'registerWithTickets'])(
    'a failure of %s needs a mix, so it is unknown and shows its run',
    async (name) => {
      const { code, stdout, text } = await check(name, flags)
      expect(code).toBe(2)
      expect(stdout).toMatch(/VIOLATED: .* · generated workload\n/)
      expect(text).toContain(ADVICE)
      expect(text).not.toContain('worlds:')
    },
  )

  test('an error that needs a mix is unknown too', async () => {
    const { code, text } = await check('orderedThrows', flags)
    expect(code).toBe(2)
    expect(text).toContain('no session')
    expect(text).toContain(ADVICE)
  })

  test.each(['orderedWhole', 'ticketsWhole', 'numberedWhole'])('%s passes with the option', async (name) => {
    expect((await check(name, flags)).code).toBe(0)
  })

  test.each(['orderedBug', 'ticketsBug', 'numberedWholeBug'])('%s fails with whole lists', async (name) => {
    const { code, stdout, text } = await check(name, flags)
    expect(code).toBe(1)
    expect(stdout).toMatch(/VIOLATED: .* · generated workload\n/)
    expect(text).not.toContain(ADVICE)
  })
})

test('a failure with a mix gives way to one that counts with raised bounds', async () => {
  const { code, text } = await check('orderedLateBug')
  expect(code).toBe(1)
  expect(text).toContain('are raised')
  expect(text).not.toMatch(/generated workload|whole: true/)
})

test('a history checker judges any order of operations', async () => {
  expect((await check('registerReadsZero')).code).toBe(1)
})

test('a pass says that it assumes whole lists', async () => {
  expect((await check('orderedWhole')).text).toMatch(
    /Assumes.* clients keep their order and reuse no key or id \(whole\)/,
  )
})

test('a saved failure with a mix stays unknown, until the option rules it out', async () => {
  const cwd = projectWith('client-rules.ts')
  const command = 'check client-rules.ts/ordered --quick --workers 1'
  const saved = () => readdirSync(join(cwd, '.faultline')).filter((name) => name.includes('generated-world'))
  expect((await quickly(command, { cwd })).code).toBe(2)
  expect(saved()).toHaveLength(1)
  expect(await quickly(command, { cwd })).toMatchObject({ code: 2, stdout: expect.stringContaining('still fails') })
  const stated = readFileSync(RULES, 'utf8').replace('sessions({})', 'sessions({ whole: true })')
  writeFileSync(join(cwd, 'client-rules.ts'), stated)
  expect((await reloading(command, { cwd })).code).toBe(0)
  expect(saved()).toEqual([])
})

test('a workload is judged in a file that cannot be evaluated twice', async () => {
  const cwd = projectWith('client-rules.ts')
  const file = join(cwd, 'client-rules.ts')
  writeFileSync(file, `${readFileSync(file, 'utf8')}\nawait Promise.resolve()\n`)
  expect((await quickly('check client-rules.ts/ordered --quick --workers 1', { cwd })).code).toBe(2)
  expect((await quickly('check client-rules.ts/orderedBug --quick --workers 1', { cwd })).code).toBe(1)
})
