/** A counterexample is printed before a costly search for a shorter one, which may then report its own. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { faultline, fileWith, folder } from '../run.js'

// Random runs reach the goal by climbing. The shortcut needs several steps that each have one right option, and every action reads every
// variable, so the search for it makes many calls.
const LADDER = `import { always } from 'faultline'
import { anyValue, range, variables } from 'faultline/machine'
import { machineSuite } from 'faultline/properties'
const { machine, forSome } = variables(() => ({ height: anyValue<number>(), code: anyValue<string>() }))
const ladder = machine({
  name: 'ladder',
  configs: { only: {} },
  init: () => ({ height: 0, code: '' }),
  actions: () => ({
    Climb: ({ height, code }) => (code === '5364' ? { height: 9 } : code.length === 4 && { height: height + 1 }),
    Dial: forSome(range(0, 6), (digit) => ({ code }) => code.length < 4 && { code: code + digit }),
  }),
})
export const checks = machineSuite(ladder, [always('low', ({ height }) => height < 4)])`

test('the shorter run follows the first, and is the one that is saved', async () => {
  const [cwd, ladder] = [folder(), fileWith(LADDER, 'ladder.ts')]
  const { stdout, code } = await faultline(`check ${ladder} --states 50000 --workers 1`, { cwd })
  expect(code).toBe(1)
  expect(stdout).toMatch(/Found: config only; 8 steps.*A shorter run has 5 steps/s)
  const file = stdout.match(/A shorter run has 5 steps: .*replay (\S+)/)![1]!
  expect(readFileSync(join(cwd, file), 'utf8')).toContain('5364')
})
