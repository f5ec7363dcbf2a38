import { expect, test } from 'vitest'
import { Sandbox } from './sandbox.js'

const sandbox = new Sandbox(new URL('../../test/simulation/programs/libraries-saga.mjs', import.meta.url))
const start = (life = 0) => ({ kind: 'start', role: 'shop', self: 'shop', nodes: {}, life, config: {}, disk: {} })
const invoke = (method: string) => ({ kind: 'invoke', id: 1, method, args: [] })
function lastOutput(...inputs: object[]) {
  const texts = inputs.map((input) => JSON.stringify(input))
  return JSON.parse(sandbox.run(sandbox.create(), texts).at(-1)!)
}

test('runs a call through libraries, and locates it in the source', () => {
  const { sends, timers } = lastOutput(start(), invoke('checkout'))
  expect(sends).toMatchObject([{ to: 'bank', method: 'charge', site: 'libraries-saga.mjs:9' }])
  expect(timers).toMatchObject([{ delayMs: 5000 }])
  const reply = { kind: 'reply', id: sends[0].id, result: { value: 'charged' } }
  expect(lastOutput(start(), invoke('checkout'), reply).completions).toEqual([{ id: 1, result: { value: 'charged' } }])
  const timedOut = lastOutput(start(), invoke('checkout'), { kind: 'timer', id: timers[0].id })
  expect(timedOut.timers).toMatchObject([{ delayMs: 1000 }])
  expect(timedOut.uncaught).toBeUndefined()
})

test('randomness repeats in a replay and changes after a restart', () => {
  const keyIn = (life: number) => lastOutput(start(life), invoke('checkout')).sends[0].args[0]
  expect(keyIn(0)).toBe(keyIn(0))
  expect(keyIn(1)).not.toBe(keyIn(0))
})

test('reports an unhandled rejection', () => {
  const { uncaught } = lastOutput(start(), invoke('forget'))
  expect(uncaught).toEqual({ message: 'Error: forgotten', site: 'libraries-saga.mjs:12' })
})

test('refuses a file even if the program catches the error', () => {
  expect(() => lastOutput(start(), invoke('read'))).toThrow(/fs.readFileSync is not simulated.*\n.*saga.mjs > fs/)
})
