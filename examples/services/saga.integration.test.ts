/** @module-tag long */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { faultline } from '../../test/cli/run.js'

const file = join(import.meta.dirname, 'saga.check.ts')
const guide = readFileSync(new URL('../../docs/real-code/web-services.md', import.meta.url), 'utf8')
const [violation, proof] = Array.from(guide.matchAll(/```text\n(.*?)```/gs), ([, block]) => block!)

test('the saga without compensation fails as the guide shows', async () => {
  const { code, stdout } = await faultline(['check', `${file}/buggy`, '--workers', '1'])
  expect([code, stdout]).toEqual([1, expect.stringContaining(violation!)])
})

test('the saga with compensation is proved', async () => {
  const { code, stdout } = await faultline(['exhaust', `${file}/fixed`])
  expect([code, stdout]).toEqual([0, expect.stringContaining(proof!)])
})
