/** One input of a node with its output: a vertex of the tree of input histories. */
import { stepsUpTo } from '../../shared/index.js'
import type {
  NodeOutput,
  WireChoice,
  WireConnection,
  WireHttpReply,
  WireMessage,
  WireRequest,
  WireTimer,
} from '../wire.js'
import { TimerOrder } from './timer-order.js'

/** The part of a step that no crash can divide: one message, one completion, or the disk writes between two of them. */
export interface StepPart {
  /** The encoded disk and `show` after this part, as JSON text. */
  readonly disk: string
  readonly show: string
  readonly message?: WireMessage
  /** The position of `message` among the sends of the step. */
  readonly sendIndex?: number
  readonly completion?: NodeOutput['completions'][number]
}

export const isCall = ({ message }: StepPart): boolean => message?.kind === 'request' && message.id !== undefined

export interface InputFacts {
  /** The disk that a start reads, as JSON text. */
  readonly disk?: string
  /** Set for a start whose input leaves the options of `choose` open. */
  readonly lacksPicks?: boolean
  readonly firedTimer?: number
  readonly answeredCall?: string
}

const NONE: readonly never[] = []

const isOrdered = ({ kind, poll }: WireTimer): boolean => kind !== 'pooled' && poll === undefined

const isPrompt = ({ delayMs }: WireTimer): boolean => delayMs === 0

export class InputStep {
  /** At least one. The last holds the final disk and `show`. */
  readonly parts: readonly StepPart[]
  /** The pending timers, earliest deadline first. */
  readonly timers: readonly WireTimer[]
  /** The calls that await a reply. */
  readonly calls: readonly WireRequest[]
  readonly connections: readonly WireConnection[]
  readonly opensConnection: boolean
  /** The packages whose pending timers do not fire. */
  readonly dormantOwners: readonly string[]
  readonly methods: readonly string[] | undefined
  readonly starting: NodeOutput['starting']
  /** Describes the call of `process.exit` that ends this step, and with it every timer and call. */
  readonly exit: string | undefined
  /** The first uncaught error of this step, with its source line. */
  readonly uncaught: string | undefined
  readonly defect: NodeOutput['defect']
  readonly httpReplies: readonly WireHttpReply[]
  readonly choices: readonly WireChoice[]
  readonly resumeMs: number | undefined
  readonly readsClock: boolean
  readonly drawsRandom: boolean
  /** The step that stands for this one in a node's state: itself, or one that leaves the same memory. */
  representative: InputStep = this
  private readonly order: TimerOrder

  constructor(
    /** A digest of the whole history, or of the memory that it leaves. */
    readonly key: string,
    readonly parent: InputStep | undefined,
    readonly input: string,
    readonly facts: InputFacts,
    /** Kept as text, to compare with each replay. */
    readonly outputText: string,
  ) {
    const output = JSON.parse(outputText) as NodeOutput
    const { uncaught, sends, exit } = output
    const timers = exit === undefined ? output.timers : NONE
    this.parts = partsOf(output, facts.disk ?? parent!.parts.at(-1)!.disk)
    this.timers = timers.length === 0 ? NONE : timers
    const calls = [
      ...(parent?.calls ?? NONE).filter(({ id }) => id !== facts.answeredCall),
      ...sends.filter((message): message is WireRequest => message.kind === 'request' && message.id !== undefined),
    ]
    this.calls = calls.length === 0 || exit !== undefined ? NONE : calls
    this.connections = output.connections ?? NONE
    this.opensConnection = output.opensConnection === true
    this.dormantOwners = output.dormantOwners ?? NONE
    this.methods = output.methods
    this.starting = output.starting
    this.exit = exit
    this.uncaught = uncaught && `${uncaught.message}${uncaught.site === undefined ? '' : ` (${uncaught.site})`}`
    this.defect = output.defect
    this.httpReplies = output.httpReplies ?? NONE
    this.choices = output.choices ?? NONE
    this.resumeMs = output.resumeMs
    this.readsClock = output.readsClock === true
    this.drawsRandom = output.drawsRandom === true
    const hasTicks = timers[0]?.dueTick !== undefined
    this.order = (parent?.order ?? TimerOrder.EMPTY).after(facts.firedTimer, hasTicks ? NONE : timers.filter(isOrdered))
  }

  /** The timers with a delay that may fire before all others. With a clock, they must be due. */
  dueTimers(clock: { readonly now: number }): readonly WireTimer[] {
    return this.leadingTimers().filter(
      ({ delayMs, dueTick }) => delayMs > 0 && (dueTick === undefined || dueTick <= clock.now),
    )
  }

  /** The immediate and the work on the thread pool that may run next. They wait for no time. */
  promptTimers(): readonly WireTimer[] {
    return this.timers.some(isPrompt) ? this.leadingTimers().filter(isPrompt) : NONE
  }

  /** With a clock, deadlines decide, but an immediate need not wait for a timer that is overdue. */
  private leadingTimers(): readonly WireTimer[] {
    const { timers } = this
    if (timers[0]?.dueTick === undefined)
      return timers.filter((each) => !isOrdered(each) || this.order.mayFire(each.id))
    const first = timers.find(isOrdered)
    const immediate = timers.find((each) => isOrdered(each) && isPrompt(each))
    const rival =
      first?.kind === 'late-immediate' ? timers.find((each) => isOrdered(each) && !isPrompt(each)) : undefined
    return timers.filter(
      (each) => !isOrdered(each) || each === first || each === immediate || (each === rival && each.delayMs === 1),
    )
  }

  history(): InputStep[] {
    return stepsUpTo<InputStep>(this)
  }
}

function partsOf(output: NodeOutput, diskBefore: string): StepPart[] {
  const text = JSON.stringify(output.disk)
  // Share the text of an unchanged disk with the previous step.
  const final = { disk: text === diskBefore ? diskBefore : text, show: JSON.stringify(output.show) }
  const parts: StepPart[] = []
  const written = () => parts.at(-1)?.disk ?? diskBefore
  let [sendIndex, completionIndex] = [0, 0]
  for (const effect of output.effects) {
    const disk = effect.disk === undefined ? final.disk : JSON.stringify(effect.disk)
    const show = effect.show === undefined ? final.show : JSON.stringify(effect.show)
    if (disk !== written()) parts.push({ disk, show })
    if (effect.list === 'completions') parts.push({ disk, show, completion: output.completions[completionIndex++]! })
    else parts.push({ disk, show, message: output.sends[sendIndex]!, sendIndex: sendIndex++ })
  }
  const last = final.disk === written() ? parts.pop() : undefined
  return [...parts, { ...last, ...final }]
}
