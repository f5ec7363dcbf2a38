/** Selecting the properties of a shipped protocol. */
import { expect, test } from 'vitest'
import { twoPhaseCommit } from '../models/two-phase-commit/index.js'
import { propertiesOf } from './shipped.js'

test('a property can be selected by the title that reports show', () => {
  const selected = propertiesOf(twoPhaseCommit, 'a commit requires a yes vote from every participant')
  expect(selected.map(({ name }) => name)).toEqual(['a commit needs the yes of every participant'])
})
