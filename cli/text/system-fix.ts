/** Completes the fix of a configuration that represents a real system with what it takes in that system. */
import type { Target } from '../../runner/loading/index.js'
import { propertyTitle, type Trace } from '../../traces/index.js'
import type { Note } from '../../traces/render/index.js'
import { SYSTEM_DESIGNS, type SystemDesign } from '../descriptions/system-designs.js'
import { anomalyOfDesign } from './anomalies.js'

export function withSystemFix(notes: readonly Note[], target: Target, { property }: Trace): readonly Note[] {
  const isShown = (design: SystemDesign): boolean =>
    design.model === target.name &&
    design.config === target.config &&
    anomalyOfDesign(target.suite, design).property === propertyTitle(property)
  // A user's copy keeps the name of the model, but may no longer represent the system.
  const fixNote = target.reference.file === null ? SYSTEM_DESIGNS.find(isShown)?.fixNote : undefined
  if (fixNote === undefined) return notes
  // Only a fix that passed its recheck has a command.
  return notes.map((note) => (note.command === undefined ? note : { ...note, text: `${note.text} ${fixNote}` }))
}
