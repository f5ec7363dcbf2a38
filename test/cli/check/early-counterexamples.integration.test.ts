/** `check` prints a counterexample while it continues with the other properties. */
import type { ChildProcess } from 'node:child_process'
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { faultline, fileWith, folder } from '../run.js'

/** Writes a random word. One property is violated by every run, one by few runs, and one by none. */
const MODEL = `import { always, suite, vocabulary } from 'faultline'
import { Record } from 'immutable'
const { role, next, setTimer, protocol } = vocabulary()
const State = Record({ letters: '' })
const append = (letter) => (state) =>
  state.letters.length < 12 ? next(state.set('letters', state.letters + letter), setTimer(letter)) : next(state)
const writer = role({
  init: () => next(State(), setTimer('a'), setTimer('b'), setTimer('c')),
  timeout: { a: append('a'), b: append('b'), c: append('c') },
})
const define = (name) =>
  protocol({ name, roles: { writer }, cluster: () => ({ writer: 1 }), configs: { default: {} }, workload: () => [] })
const letters = ({ nodes }) => nodes.writer[0].letters
const short = always('at most 12 letters', (world) => letters(world).length <= 12)
export const broken = suite(define('broken'), [
  always('never the rare word', (world) => !letters(world).startsWith('abcbacab')),
  always('at most 2 letters', (world) => letters(world).length <= 2),
  short,
])
export const sound = suite(define('sound'), [short])
`

/** So many runs that the command ends only when it is interrupted. */
const ENDLESS = '--runs 1000000000'

/** Sends Ctrl-C once standard output, which is a pipe, matches. */
const interruptAt = (pattern: RegExp) => (child: ChildProcess) => {
  let output = ''
  const listener = (text: string) => {
    output += text
    if (pattern.test(output)) child.kill('SIGINT') && child.stdout!.off('data', listener)
  }
  child.stdout!.on('data', listener)
}

test('prints and saves each counterexample while the runs continue, and only once', async () => {
  const [file, cwd] = [fileWith(MODEL, 'words.ts'), folder()]
  const meanwhile = interruptAt(/Also violated.*never the rare word/)
  const { code, stdout } = await faultline(`check ${file}/broken ${ENDLESS}`, { cwd, meanwhile })
  expect(code).toBe(1)
  expect(stdout.match(/VIOLATED: .*/g)).toEqual([expect.stringContaining('at most 2 letters')])
  expect(stdout.match(/^(again|Also violated)/gm)).toEqual(['again', 'Also violated'])
  expect(stdout).toMatch(/at most 12 letters.*interrupted/)
  expect(readdirSync(join(cwd, '.faultline')).filter((name) => name.endsWith('.json'))).toHaveLength(2)

  const again = await faultline(`check ${file}/broken ${ENDLESS}`, { cwd, meanwhile: interruptAt(/^again: /m) })
  expect(again.stdout.match(/\(again, from /g)).toHaveLength(2)
})

test('prints the counterexample of a planted bug before the other properties are decided', {
  tags: ['long'],
}, async () => {
  const meanwhile = interruptAt(/^again: /m)
  const { code, stdout } = await faultline(`check two-phase-commit/impatient-participant ${ENDLESS}`, { meanwhile })
  expect(code).toBe(1)
  expect(stdout.match(/VIOLATED: /g)).toHaveLength(1)
  expect(stdout).toContain('interrupted')
})

test('holds the counterexamples of a later target, so that any number of workers prints the same bytes', {
  tags: ['long'],
}, async () => {
  const file = fileWith(MODEL, 'words.ts')
  const check = async (workers: number) =>
    (await faultline(`check ${file}/sound ${file}/broken --runs 8000 --states 0 --guided 0 --workers ${workers}`))
      .stdout
  const [one, three] = [await check(1), await check(3)]
  expect(three).toBe(one)
  expect(one).toMatch(/^✗ VIOLATED: at most 2 letters[\s\S]*Also violated.*never the rare word[\s\S]*\nsound/)
})
