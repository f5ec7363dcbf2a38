/** What the work on a target has seen its real code do with random values and the clock. */
import type { DiagnosticReport } from '../../../kernel/guards/index.js'
import { PROGRAM_FACTS } from '../../../kernel/vocabulary/streams/index.js'
import type { ProofLimits } from '../../summary/index.js'

type Reports = readonly (DiagnosticReport | undefined)[]

const hasFact = (reports: Reports, fact: string): boolean => reports.some((each) => each?.facts.includes(fact))

/** Whether another stream of random values could make the code behave differently. */
export const mayDependOnStream = (reports: Reports): boolean =>
  hasFact(reports, PROGRAM_FACTS.draws) || hasFact(reports, PROGRAM_FACTS.mayDraw)

/** What a proof of real code leaves out, because its random values are fixed or its clock does not move. */
export const programLimitsOf = (reports: Reports): Pick<ProofLimits, 'oneStream' | 'stillTime'> => ({
  ...(hasFact(reports, PROGRAM_FACTS.draws) && { oneStream: true }),
  ...(hasFact(reports, PROGRAM_FACTS.readsStillClock) && { stillTime: true }),
})
