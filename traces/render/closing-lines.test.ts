import { expect, test } from 'vitest'
import type { Note } from '../notes.js'
import { type CounterexampleFrame, framedLines } from './frame.js'
import { penFor } from './pen.js'
import { phrase } from './wrap.js'

const NOTES: Note[] = [
  { label: 'SETTINGS', text: 'acks=1' },
  { label: 'NOTE', text: 'A write and its sends are not atomic.' },
  { label: 'CHANGE', text: 'Set acks=all.', command: 'faultline check' },
]

function labelsWith(summary: CounterexampleFrame['summary']): string[] {
  const frame: CounterexampleFrame = {
    property: { name: 'holds', kind: 'always' },
    target: 'model',
    reasons: [],
    notes: NOTES,
    above: [],
    body: ['steps'],
    below: [
      { label: 'Not delivered', items: [phrase('ping to b')], isOptional: true },
      { label: 'Found', items: [phrase('1 step')] },
    ],
    summary,
  }
  const lines = framedLines(frame, 100, penFor({ ascii: false, color: false })).slice(1)
  return lines.filter((line) => line !== '').map((line) => line.trim().replace(/^(?!Found)(.*?):.*/, '$1'))
}

test('a summary has the settings above the steps, and the full text has them below', () => {
  expect(labelsWith({ hint: 'more' })[0]).toBe('Settings')
  expect(labelsWith(undefined).slice(0, 4)).toEqual(['steps', 'Not delivered', 'Found: 1 step', 'Settings'])
})

test('without room, only optional entries give way, and the summary says how to get them', () => {
  const after = (reservedLines: number): string[] => labelsWith({ hint: 'more', reservedLines }).slice(2)
  expect(after(6)).toEqual(['Not delivered', 'Found: 1 step', 'Note', 'Fix', 'try it'])
  for (const reserved of [7, 11]) expect(after(reserved)).toEqual(['Found: 1 step; more', 'Note', 'Fix', 'try it'])
})
