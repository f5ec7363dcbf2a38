/** Tests the sandbox in a process with another locale and time zone. A process cannot change its own locale. */
import { execFileSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { useProgramFolders } from './sandbox-driver.js'

const writeProgram = useProgramFolders()

test('a program sees en-US and UTC on a Turkish machine', () => {
  const file = writeProgram({
    'main.mjs': `export function main({ show }) {
      const noon = new Date(2020, 4, 6, 12)
      show.texts = [noon.toJSON(), noon.toLocaleString(), (0.5).toLocaleString('zz')]
      show.texts.push(new Intl.RelativeTimeFormat().format(1, 'day'), ['ç', 'cz'].sort((a, b) => a.localeCompare(b)).join())
      show.texts.push(Temporal.Instant.from('2020-05-06T23:00Z').toLocaleString(undefined, { dateStyle: 'long' }))
      show.texts.push(Temporal.PlainDate.from('2020-05-06').toLocaleString(), Temporal.Now.timeZoneId(), navigator.language)
    }`,
  })
  const script = `
    const [, sandboxUrl, file] = process.argv
    const sandbox = new (await import(sandboxUrl)).Sandbox(file)
    const start = { kind: 'start', role: 'main', self: 'main', nodes: {}, life: 0, config: {}, disk: {} }
    const [output] = sandbox.run(sandbox.create(), [JSON.stringify(start)])
    const outside = {}
    ;(await import(file)).main({ show: outside })
    console.log(JSON.stringify([JSON.parse(output).show.texts, outside.texts]))`
  const sandboxUrl = new URL('../../simulation/sandbox/sandbox.ts', import.meta.url).href
  const args = ['--import', 'tsx', '--input-type=module', '-e', script, sandboxUrl, file]
  const env = { ...process.env, TZ: 'Europe/Istanbul', LC_ALL: 'tr_TR.UTF-8' }
  const [inside, outside] = JSON.parse(execFileSync(process.execPath, args, { env, encoding: 'utf8' }))
  expect(inside).toEqual([
    '2020-05-06T12:00:00.000Z',
    expect.stringMatching(/^5\/6\/2020, 12:00:00\sPM$/),
    '0.5',
    'in 1 day',
    'ç,cz',
    'May 6, 2020',
    '5/6/2020',
    'UTC',
    'en-US',
  ])
  for (const [i, text] of outside.entries()) expect(text).not.toBe(inside[i])
})
