/** The space-time diagram row by row, for formats that list events: its lanes, messages, operations and words. */
import { captionOf, indexOf } from '../picture/index.js'
import type { Report, ReportMessage, ReportOperation, ReportStep } from '../report/index.js'

export interface SequenceRow {
  readonly number: number
  readonly step: ReportStep
  /** The message that is delivered, lost or duplicated. */
  readonly message: ReportMessage | undefined
  readonly invoked: ReportOperation | undefined
  /** Operations that end in this step, each with the words for its end. */
  readonly ended: readonly { readonly operation: ReportOperation; readonly words: string }[]
  /** What stands beside the row in the picture, below its event. */
  readonly news: readonly string[]
}

export function sequenceOf(report: Report): SequenceRow[] {
  const index = indexOf(report)
  return report.steps.map((step, i) => {
    const number = i + 1
    const open = index.operations(number, number).map((place) => report.operations[place]!)
    return {
      number,
      step,
      message: step.message === undefined ? undefined : report.messages[step.message],
      invoked: index.invokedIn(number),
      ended: open
        .filter(({ end }) => end?.step === number)
        .map((operation) => {
          const client = `${report.lanes[operation.lane]!.name}: `
          return { operation, words: step.ends?.find((text) => text.startsWith(client)) ?? operation.end!.result }
        }),
      news: captionOf(report, index, number, undefined).news.flatMap(({ kind, text }) =>
        kind === 'end' ? [] : [text],
      ),
    }
  })
}

/** `m3 vote(yes)`, and whether it is a lie. */
export const messageLabel = ({ id, body, isForged }: ReportMessage): string =>
  `${id} ${body}${isForged ? ' FORGED' : ''}`

export const choiceLabel = ({ choice }: ReportStep): string => (choice === undefined ? '' : ` [${choice}]`)
