/** The projects that releases wrote for `init --from two-phase-commit`, with the witnesses that they stored there. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { folder, quickly } from '../cli/run.js'
import { flowed } from '../traces/flowed.js'
import { readSnapshot, unpack } from './calls.js'

describe.each(['0a47937', '714009e'])('release %s', (release) => {
  const project = (): string => join(unpack(folder(), readSnapshot(release).files), 'copy')

  test('the copy passes its check script', async () => {
    const { code, stdout, stderr } = await quickly('check two-phase-commit.check.ts --expected --quick', {
      cwd: project(),
    })
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' })
    expect(stdout).toContain('3 of 3 planted bugs caught')
  })

  test('its stored witnesses give the results that a run of one step cannot find', async () => {
    const cwd = project()
    const command = 'check . --expected --runs 1 --depth 1 --states 0'

    const searched = flowed((await quickly(`${command} --no-database`, { cwd })).stdout)
    expect(searched).toContain('0 of 3 planted bugs caught')
    expect(searched).toContain('not reached')
    expect(searched).not.toContain('violated, expected')

    const replayed = flowed((await quickly(command, { cwd })).stdout)
    expect(replayed).toContain('3 of 3 planted bugs caught')
    expect(replayed).not.toContain('not reached')
    expect(replayed.match(/2 violated, expected/g)).toHaveLength(2)
  })

  test('an edit of the copy is compared with the shipped model', async () => {
    const cwd = project()
    const file = join(cwd, 'models/two-phase-commit/model.ts')
    const [before, after] = readFileSync(file, 'utf8').split('yes.size === nodes.participant.length') as [
      string,
      string,
    ]
    writeFileSync(file, `${before}yes.size > 0${after}`)

    const { code, stdout } = await quickly('check . --config one-unwilling --bail', { cwd })
    expect(flowed(stdout)).toMatch(new RegExp(`First difference: .* See \\S*model.ts:${before.split('\n').length}\\.`))
    expect(code).toBe(1)
  })
})
