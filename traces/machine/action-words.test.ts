import { expect, test } from 'vitest'
import { actionWords } from './action-words.js'

test.each([
  ['Reconfig(n1, {"$set":["n1","n3"]})', 'Reconfig(n1, {n1, n3})'],
  ['Move(["a","b"], 2, [])', 'Move([a, b], 2, [])'],
  ['Send({"bal":1,"type":"prepare"})', 'Send(prepare(bal 1))'],
  ['Say(["a, b)"], x)', "Say(['a, b)'], x)"],
  ['Pick([x], {)', 'Pick([x], {)'],
  ['Stop', 'Stop'],
])('%s is shown as %s', (label, words) => {
  expect(actionWords(label)).toBe(words)
})
