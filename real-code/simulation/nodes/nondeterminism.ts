/** Explains a replay whose output differs from the recorded one. */
import type { NodeInput, NodeOutput } from '../wire.js'
import type { InputStep } from './input-step.js'
import { callText, shownText } from './values.js'

const TEXT_MAX = 200

function inputText({ input, parent }: InputStep): string {
  const event = JSON.parse(input) as NodeInput
  switch (event.kind) {
    case 'start':
      return 'its start'
    case 'reply':
      return `the reply to ${callText(parent!.calls.find(({ id }) => id === event.id)!)}`
    case 'timer':
      return `its timer of ${parent!.timers.find(({ id }) => id === event.id)!.delayMs} ms`
    case 'data':
    case 'reset':
    case 'rejection':
      return `an event of its connection to ${parent!.connections.find(({ id }) => id === event.connection)!.to}`
    default:
      return callText(event)
  }
}

/** Describes each part of an output, by the name under which it is reported. */
function partsOf(text: string): Record<string, string> {
  const { sends, completions, disk, show, timers, uncaught, methods } = JSON.parse(text) as NodeOutput
  const results = [...sends.flatMap((sent) => (sent.kind === 'reply' ? [sent] : [])), ...completions]
  return {
    calls: sends.flatMap((sent) => (sent.kind === 'request' ? callText(sent) : [])).join(', '),
    'requests to servers': sends
      .flatMap((sent) => (sent.kind === 'segment' ? JSON.stringify(sent.requests) : []))
      .join(', '),
    results: results.map(({ result }) => shownText('error' in result ? result.error : result.value)).join(', '),
    'disk contents': shownText(disk),
    'contents of show': shownText(show),
    timers: timers.map(({ delayMs }) => `${delayMs} ms`).join(', '),
    'uncaught errors': uncaught?.message ?? '',
    methods: methods?.join(', ') ?? '',
  }
}

export function describeNondeterminism(step: InputStep, replayed: string): string {
  const history = step.history()
  const { self } = JSON.parse(history[0]!.input) as { self: string }
  const [first, second] = [partsOf(step.outputText), partsOf(replayed)]
  const part = Object.keys(first).find((name) => first[name] !== second[name])
  const brief = (text: string) => (text.length > TEXT_MAX ? `${text.slice(0, TEXT_MAX)}…` : text || 'none')
  const difference =
    part === undefined
      ? 'it behaved differently in a replay'
      : `its ${part} were ${brief(first[part]!)}, and in a replay ${brief(second[part]!)}`
  return (
    `${self} is not deterministic: at input ${history.length} of its life, ${inputText(step)}, ${difference}. ` +
    'Look for state that outlives a node: under sharedModules, a module variable or a property of globalThis'
  )
}
