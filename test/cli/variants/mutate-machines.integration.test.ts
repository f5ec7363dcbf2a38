/** `mutate` on machines, with plain actions and with processes. */
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { mutate } from '../../../api/mutate.js'
import type { MutateOutput } from '../../../runner/mutate/index.js'
import {
  assertedJob,
  crashingRelay,
  failingDoor,
  steadyRelay,
  strongDoor,
  weakDoor,
} from '../models/mutated-machines.js'
import { quickly } from '../run.js'

const FILE = join(import.meta.dirname, '../models/mutated-machines.ts')

const statusesOf = ({ mutants }: MutateOutput) => Object.fromEntries(mutants.map(({ id, status }) => [id, status]))

test('a forgotten condition of an action survives until a property needs it', async () => {
  const weak = await mutate(weakDoor, { strict: true })
  expect(statusesOf(weak)).toEqual({
    'Find: skip has': 'witness-lost',
    'Open: skip isOpen': 'witness-lost',
    'Open: unchecked isUnlocked': 'violation',
    'Unlock: skip isUnlocked': 'witness-lost',
    'Unlock: unchecked has': 'survived',
  })
  expect([weak.verdict, weak.uncalledHandlers]).toEqual(['invalid', ['Force']])
  const strong = await mutate(strongDoor, { strict: true })
  expect(strong.mutants.at(-1)).toMatchObject({ status: 'violation', property: 'unlocking takes the key' })
  expect([strong.verdict, strong.acceptedHandlers.map(({ handler }) => handler)]).toEqual(['valid', ['Force']])
})

test('two swapped steps survive until a configuration has a crash', async () => {
  const steady = await mutate(steadyRelay)
  // Poll's `topic` and `goto` change nothing, so they have no mutants.
  expect(statusesOf(steady)).toEqual({
    'relay.Mark: drop goto start': 'violation',
    'relay.Mark: skip marked': 'violation',
    'relay.Poll: skip row': 'crash',
    'relay.Poll: swap Publish': 'crash',
    'relay.Poll: unchecked marked': 'survived',
    'relay.Publish: skip topic': 'violation',
    'relay.Publish: swap Mark': 'survived',
  })
  expect(steady.mutants.at(-1)!.neighbour).toMatchObject({ fields: { crashes: 1 } })
  expect(statusesOf(await mutate(crashingRelay, { only: 'swap Mark' }))).toEqual({
    'relay.Publish: swap Mark': 'violation',
  })
})

test('a failed assertion catches a step that does not wait, and the groups of a block share their mutants', async () => {
  expect(statusesOf(await mutate(assertedJob, { only: 'job.' }))).toEqual({
    'job.Rows.Copy: skip copied': 'witness-lost',
    'job.Wait: no wait': 'violation',
    'job.Wait: unchecked isReady': 'violation',
  })
})

test('refuses a suite that fails without a mutant', async () => {
  expect(await mutate(failingDoor)).toMatchObject({
    verdict: 'invalid',
    mutants: [],
    reason: expect.stringContaining("'the door stays shut' is violated"),
  })
})

test('the report names the process, the step and the line of a survivor', async () => {
  const { code, stdout } = await quickly(['mutate', `${FILE}/steadyRelay`, '--only', 'swap Mark', '--workers', '1'])
  expect(code).toBe(0)
  expect(stdout).toMatch(
    /relay\.Publish: swap Mark \(\S*mutated-machines\.ts:\d+\)\s+runs after Mark instead of before it/,
  )
  expect(stdout).not.toMatch(/handler|not compared/)
})

test('the result is the same on any number of workers', async () => {
  const [one, two] = [await mutate(crashingRelay), await mutate(`${FILE}/crashingRelay`, { workers: 2 })]
  expect(two.mutants).toEqual(one.mutants)
})
