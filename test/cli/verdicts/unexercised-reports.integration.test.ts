/** Warnings about unexercised declarations in Vitest, JUnit and generated scenarios. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { testSuite } from '../../../api/vitest.js'
import { offline } from '../models/unexercised.js'
import { folder, model, quickly } from '../run.js'

const WARNING = 'warning: offline (one): faults loss and duplication cannot occur: no message is sent'
const CHECK = ['check', `${model('unexercised.ts')}/offline`, '--runs', '50']

describe('Vitest', () => {
  const lines: string[] = []
  beforeAll(() => void vi.spyOn(console, 'warn').mockImplementation((line) => lines.push(line)))
  afterAll(() => void vi.restoreAllMocks())
  testSuite(offline, { runs: 50 })
  test('has logged the warning', () => expect(lines.join('\n')).toContain(WARNING))
})

test('JUnit has the warning', async () => {
  const cwd = folder()
  expect(await quickly([...CHECK, '--junit', 'junit.xml'], { cwd })).toMatchObject({ code: 0 })
  expect(readFileSync(join(cwd, 'junit.xml'), 'utf8')).toContain(WARNING)
})

test('--vary names the faults that no scenario had, and no others', async () => {
  const vary = [...CHECK, '--vary', '--scenarios', '30']
  expect((await quickly(vary)).stdout).toMatch(/^warning: offline \(generated scenarios\): faults? (loss|duplication)/m)
  const [{ unexercised }] = JSON.parse((await quickly([...vary, '--json'])).stdout).varied
  expect(unexercised.flatMap(({ names }: { names: string[] }) => names).sort()).toEqual(['duplication', 'loss'])
})
