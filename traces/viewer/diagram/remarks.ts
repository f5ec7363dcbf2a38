/** Annotations before a step's caption: likely causes, branch points, and the divergence of two protocols. */
import { noteTitle } from '../../notes.js'
import type { Remark } from '../../picture/index.js'
import type { TraceView } from '../view.js'

export const remarksOn = ({ forks, divergesAt, report: { notes = [] } }: TraceView): readonly Remark[] => [
  ...(divergesAt === undefined ? [] : [{ step: divergesAt, text: 'the runs diverge here' }]),
  ...notes.flatMap((note) =>
    note.step === undefined || note.step === divergesAt ? [] : { step: note.step, text: noteTitle(note) },
  ),
  ...forks.map(({ name, at }) => ({ step: at + 1, text: `from here: branch ${name}` })),
]
