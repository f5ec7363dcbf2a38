/**
 * Decides which messages a crash loses in a random run. A scheduler draws faults rarely, so the messages of a crashed node
 * would nearly always arrive before it dropped one. They are dropped right after the crash instead, which leaves the nodes the
 * same outcomes as any later moment.
 */
import { KINDS } from '../../kernel/base/events/index.js'
import { EVENT, kindOf, operandOf, type Run } from '../../kernel/index.js'
import { pick, type RandomSource } from './schedulers/scheduler.js'

export const isDrop = (event: number): boolean => kindOf(event) === EVENT.drop

export class UnsentMessages {
  #crashed = -1
  #dropsLeft = 0

  constructor(
    readonly run: Run,
    readonly random: RandomSource,
  ) {}

  /** Call it before every step, with the enabled faults. Returns the drop to take, if any. */
  nextDrop(faults: readonly number[]): number | undefined {
    const last = this.run.choices.at(-1)?.event
    if (last !== undefined && KINDS[kindOf(last)]!.stopsNode) this.#drawCount(operandOf(last))
    if (this.#dropsLeft === 0) return undefined
    const drops = faults.filter((event) => isDrop(event) && this.#isOwn(operandOf(event)))
    this.#dropsLeft = drops.length === 0 ? 0 : this.#dropsLeft - 1
    return drops.length === 0 ? undefined : pick(drops, this.random)
  }

  /** Half of the crashes lose nothing, since other bugs need a message that outlives its sender. */
  #drawCount(node: number): void {
    const { run, random } = this
    this.#crashed = node
    const sent = run.system.inFlight(run.last).filter((envelope) => this.#isOwn(envelope)).length
    this.#dropsLeft = sent === 0 || random.nextInt(0, 1) === 0 ? 0 : random.nextInt(1, sent)
  }

  #isOwn(envelope: number): boolean {
    return this.run.system.messages.senderOf(envelope) === this.#crashed
  }
}
