/** What a node has done in the current step. */
import type { NodeOutput, WireEffect, WireHttpReply, WireMessage, WireResult } from '../../wire.js'

export class OutputLog {
  readonly sends: WireMessage[] = []
  readonly completions: { id: number; result: WireResult }[] = []
  readonly effects: Required<WireEffect>[] = []
  readonly httpReplies: WireHttpReply[] = []
  readonly logged: string[] = []
  methods: string[] | undefined
  uncaught: NodeOutput['uncaught']
  drawsRandom: true | undefined
  opensConnection: true | undefined
  refusesConnection: true | undefined

  /** Takes back a message. Returns false if an earlier step has sent it. */
  retract(message: WireMessage): boolean {
    const index = this.sends.indexOf(message)
    if (index < 0) return false
    const effect = this.effects.filter(({ list }) => list === 'sends')[index]!
    this.effects.splice(this.effects.indexOf(effect), 1)
    this.sends.splice(index, 1)
    return true
  }
}
