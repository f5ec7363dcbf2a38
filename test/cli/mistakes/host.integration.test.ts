/** The machine's time zone and locale decide no verdict, and a time in a model is refused by its path. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { faultline, folder, quickly, type RunOptions } from '../run.js'

interface Parts {
  readonly initial?: string
  readonly message?: string
  readonly options?: string
  readonly property?: string
}

function check(parts: Parts, flags = '', options?: RunOptions) {
  const { initial = '-1', message = '0', options: given = 'configs: { only: {} }', property = 'true' } = parts
  const cwd = folder()
  const text = `import { always, suite, vocabulary } from 'faultline'
    import { Record } from 'immutable'
    const { role, next, send, protocol } = vocabulary()
    const [MIDNIGHT, NAMES] = [new Date(1970, 0, 1).getTime(), ['z', 'ä'].sort(new Intl.Collator().compare)]
    const lease = Temporal.Duration.from({ seconds: 1 })
    const node = role({
      init: () => next(Record({ held: ${initial} })(), send('node', { type: 'set', value: ${message} })),
      receive: { set: (state, { value }) => next(state.set('held', value)) },
    })
    const model = protocol({ name: 'toy', roles: { node }, cluster: () => ({ node: 1 }), workload: () => [], ${given} })
    export const checks = suite(model, [always('holds', ({ nodes }) => nodes.node[0].held <= 0 && ${property})])`
  writeFileSync(join(cwd, 'model.ts'), text)
  const command = `check model.ts --quick --no-database ${flags}`
  return options === undefined ? quickly(command, { cwd }) : faultline(command, { cwd, ...options })
}

test.each(['--workers 1', '--workers 2'])('a model sees UTC and en-US on any machine, with %s', async (workers) => {
  const property = `MIDNIGHT === 0 && NAMES[0] === 'ä' && 'ä'.localeCompare('z') < 0 && (1000).toLocaleString('tlh') === '1,000'
    && Temporal.Instant.fromEpochMilliseconds(0).toLocaleString().startsWith('1/1/1970, 12') && 'ä'.localeCompare('z', 'sv') > 0`
  const env = { TZ: 'America/Los_Angeles', LC_ALL: 'sv_SE.UTF-8' }
  const { code, stdout, stderr } = await check({ message: 'new Date(0).getHours()', property }, workers, { env })
  expect(code, stdout + stderr).toBe(0)
})

test.each<[Parts, string, RegExp]>([
  [{ initial: 'lease' }, '', /state\.held.*got a Temporal\.Duration/s],
  [{ message: 'lease' }, '', /message\.value.*got a Temporal\.Duration/s],
  [{ options: 'configs: { only: { lease } }' }, '--vary', /configs\.only\.lease is a Temporal\.Duration/],
  [{ options: 'configs: { only: { at: [new Date(0)] } }' }, '', /configs\.only\.at\[0\] is a Date/],
  [
    { options: "configs: { only: { ttl: 1 } }, fields: { ttl: { about: 'ttl', values: [1, lease] } }" },
    '--vary',
    /fields\.ttl\.values\[1\] is a Temporal\.Duration/,
  ],
])('a time in %o is refused by its path', async (parts, flags, message) => {
  const { code, stdout, stderr } = await check(parts, `--workers 1 ${flags}`)
  expect(stdout + stderr).toMatch(message)
  expect(code).toBe(254)
})
