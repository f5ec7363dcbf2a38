/** The law that more effort never finds less, for what lies beyond the named configurations, and for saved failures. */
import { describe, expect, test } from 'vitest'
import { folder, model, quickly } from '../run.js'

const MORE = [
  '--quick --runs 200',
  '--quick --states 5000',
  '--quick --guided 5000',
  '--quick --depth 500',
  '--quick --bail',
  '--quick --time-limit 10m',
  '--quick --scheduler uniform',
  '--runs 200',
  '--runs 20000',
  '--thorough',
]
/** None of these would find the bugs by itself. */
const LEAST = ['--runs 1', '--runs 1 --seed 9 --bail', '--depth 1 --states 0 --guided 0', '--runs 1 --scheduler pos']

describe.each([
  ['a generated world', `${model('worlds.ts')}/own`, 'It was found with 5 requests.'],
  ['raised bounds', `${model('attempts.ts')}/fifth`, 'It was found with 5 timeouts.'],
])('a bug in %s', (_, target, needs) => {
  const check = async (flags: string, cwd = folder()) => {
    const { code, stdout } = await quickly(`check ${target} --workers 1 ${flags}`, { cwd })
    return { code, text: stdout.replaceAll(/\s+/g, ' ') }
  }

  test.each(MORE)('is found with %s', async (flags) => {
    expect(await check(flags)).toEqual({ code: 1, text: expect.stringContaining(needs) })
  })

  test('is replayed with any effort, once it is saved', async () => {
    const cwd = folder()
    await check('--quick', cwd)
    for (const flags of [...LEAST, '--runs 20000', '--thorough'])
      expect(await check(`${flags} --verbose`, cwd), flags).toEqual({
        code: 1,
        text: expect.stringContaining('still fails'),
      })
  })
})
