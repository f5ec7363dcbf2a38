/** The calls of `choose` in one step. */
import type { WireChoice } from '../../wire.js'
import { refuseUse } from '../environment/refusals.js'

const CHOICES_MAX = 100
const TEXT_WIDTH_MAX = 60

/** Returns `undefined` for an option that has no short JSON form. */
function optionText(option: unknown): string | undefined {
  if (Object(option) !== option) return String(option)
  try {
    const text: string | undefined = JSON.stringify(option)
    return text !== undefined && text.length <= TEXT_WIDTH_MAX ? text : undefined
  } catch {
    return undefined // It has a cycle or a BigInt.
  }
}

export class StepChoices {
  readonly made: WireChoice[] = []

  constructor(private readonly picks: readonly number[] = []) {}

  choose(label: string, options: readonly unknown[]): unknown {
    if (typeof label !== 'string' || !Array.isArray(options) || options.length === 0)
      refuseUse("expected a label and an array of at least one option, as in choose('batch size', [1, 2])")
    if (options.length === 1) return options[0]
    if (this.made.length === CHOICES_MAX)
      refuseUse(`expected at most ${CHOICES_MAX} calls of choose in one step; give the loop around '${label}' a limit`)
    const pick = this.picks[this.made.length] ?? 0
    const texts = Array.from(options, optionText)
    // A replay finds its option by this text.
    const areDistinct = !texts.includes(undefined) && new Set(texts).size === texts.length
    const text = `${label}: ${areDistinct ? texts[pick] : `option ${pick + 1}`}`
    this.made.push({ text, optionCount: options.length })
    return options[pick]
  }
}
