import { expectTypeOf, test } from 'vitest'
import type { TargetNotes } from './target-notes.js'
import type { TargetAssessment, TargetOutcome } from './target-outcome.js'

test('a report can read every note, and a decision on further work none', () => {
  expectTypeOf<keyof TargetNotes & keyof TargetOutcome>().toEqualTypeOf<keyof TargetNotes>()
  expectTypeOf<keyof TargetNotes & keyof TargetAssessment>().toBeNever()
})
