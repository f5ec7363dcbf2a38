/** A pass says so if no property could have noticed a design that does nothing. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { fileWith, folder, model, quickly } from '../run.js'

const FILE = model('unjudged-progress.ts')
const FEW = ['--runs', '20', '--states', '500']
const NOWHERE = 'progress (no property judges it)'

const flat = (text: string): string => text.replaceAll(/\s+/g, ' ')

test.each([
  ['nowhere', NOWHERE, ['no-property', 'no-property']],
  ['givenUp', NOWHERE, ['no-property', 'no-property']],
  ['partly', 'progress in 1 configuration (no property judges it)', [undefined, 'no-property']],
  ['everywhere', undefined, [undefined, undefined]],
])('the suite %s', async (name, phrase, gaps) => {
  const file = fileWith(`export { ${name} } from '${FILE}'`, 'model.ts')
  const { stdout, code } = await quickly(['check', file, ...FEW])
  expect(code).toBe(0)
  expect(/Not checked .*?(progress[^;)]*\))/.exec(flat(stdout))?.[1]).toBe(phrase)
  const { targets } = JSON.parse((await quickly(['check', file, ...FEW, '--json'])).stdout)
  expect(targets.map(({ progressNotChecked }: { progressNotChecked?: string }) => progressNotChecked)).toEqual(gaps)
})

test('a proof and a page say it too', async () => {
  const target = [`${FILE}/nowhere`, '--config', 'other']
  expect(flat((await quickly(['exhaust', ...target])).stdout)).toContain(NOWHERE)
  expect(JSON.parse((await quickly(['exhaust', ...target, '--json'])).stdout).progressNotChecked).toBe('no-property')
  const page = join(folder(), 'report.html')
  await quickly(['check', ...target, ...FEW, '--html', page])
  expect(readFileSync(page, 'utf8')).toContain(`Not checked: ${NOWHERE}`)
})

test('such a report does not take an absent violation for a repair', async () => {
  const { stdout, code } = await quickly(['check', `${FILE}/maybeRepaired`, '--expected', '--runs', '100'])
  expect(code).toBe(0)
  expect(flat(stdout)).toContain(NOWHERE)
  expect(stdout).not.toContain('`repaired`')
})
