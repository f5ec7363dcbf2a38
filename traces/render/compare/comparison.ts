/** Renders a comparison of two protocols: their common steps as a diagram, then the diverging step in two columns. */
import type { ScheduledEvent } from '../../../kernel/index.js'
import type { Divergence, SideName } from '../../compare/index.js'
import type { Trace } from '../../trace.js'
import { FULL_VALUES_HINT } from '../footer.js'
import { headerLines } from '../header.js'
import { type Pen, penFor } from '../pen.js'
import { joinedLines, type RenderedSteps, type RenderOptions, WIDTH_MIN } from '../render.js'
import { type Scene, sceneOf } from '../scene.js'
import { section } from '../section.js'
import { escapeInvisible } from '../text.js'
import { WidthLimit } from '../words/width-limit.js'
import { type Phrase, phrase } from '../wrap.js'
import { columnLines } from './columns.js'
import type { BySide, Contrast } from './contrast.js'
import { machineView } from './machine-step.js'
import { protocolView } from './protocol-step.js'

export interface ComparisonText {
  readonly names: BySide<string>
  /** Sentences on what happens after the divergence. */
  readonly then?: readonly string[]
}

/** Renders two runs for the terminal, showing where they diverge. The text ends with a newline. */
export function renderDivergence(
  divergence: Divergence,
  { names, then = [] }: ComparisonText,
  options: RenderOptions,
): string {
  const width = Math.max(WIDTH_MIN, options.width)
  const pen = penFor(options)
  const { step, foundIn } = divergence
  const scenes = { base: sceneOf(divergence.base), variant: sceneOf(divergence.variant) }
  const scene = scenes[foundIn]
  const view = divergenceView(divergence)
  const prefix = view.prefix(divergence, scene, width, pen)
  const rule = pen.paint(pen.glyphs.rule.repeat(width), 'dim')
  const title = [phrase(`${pen.glyphs.differs} DIFFERENT: ${divergenceSentence(divergence)}`, 'bad')]
  // The header shows both names in place of the protocol's.
  const pair: Trace = { ...scene.trace, protocol: `${names.base} against ${names.variant}`, variant: null }
  const titles = { base: `base: ${escapeInvisible(names.base)}`, variant: `variant: ${escapeInvisible(names.variant)}` }
  const picture = prefix.body.length > 0 ? [rule, ...prefix.body] : []
  const stepLines = (): string[] => {
    if (divergence.kind === 'start') return section('START', [[phrase('before the first step')]], width, pen)
    const { event, both } = view.step(divergence, scenes, prefix.limit)
    const shared = both.map((effect) => [effect])
    return [...section(`STEP ${step}`, [event], width, pen), ...section('BOTH', shared, width, pen)]
  }
  return joinedLines([
    ...headerLines(pair, width, prefix.limit, pen, title),
    ...picture,
    rule,
    ...stepLines(),
    ...columnLines(titles, view.contrasts(divergence, scenes, new WidthLimit(Math.max(48, width))), width, pen),
    rule,
    ...section(
      'THEN',
      then.map((text) => [phrase(text)]),
      width,
      pen,
    ),
    ...section('SHORTENED', prefix.limit.isCut ? [[phrase(FULL_VALUES_HINT, 'dim')]] : [], width, pen),
  ])
}

/** The description of a divergence, which depends on the kind of the two models. */
export interface DivergenceView {
  /** Draws the steps that both sides share; `body` is empty if there is nothing to show. */
  prefix(divergence: Divergence, scene: Scene, width: number, pen: Pen): RenderedSteps
  /** The diverging step's event, and the effects that it has on both sides. */
  step(divergence: Divergence, scenes: BySide<Scene>, limit: WidthLimit): { event: Phrase[]; both: Phrase[] }
  contrasts(divergence: Divergence, scenes: BySide<Scene>, limit: WidthLimit): Contrast[]
  /** The main clause of `divergenceSentence`. */
  clause(divergence: Divergence): string
  eventJson(event: ScheduledEvent): object
  /** What one side does in the diverging step, or null if it cannot take it. */
  sideJson(divergence: Divergence, side: SideName): object | null
}

export const divergenceView = ({ base }: Divergence): DivergenceView => (base.machine ? machineView : protocolView)

/** `After the same 2 steps, when [decision] of participant2 fires, the base …, and the variant …`. */
export function divergenceSentence(divergence: Divergence): string {
  if (divergence.kind === 'start') return 'The base and the variant start differently.'
  return `${sameSteps(divergence.step - 1)}, ${divergenceView(divergence).clause(divergence)}.`
}

function sameSteps(count: number): string {
  if (count === 0) return 'In the very first step'
  return count === 1 ? 'After the same first step' : `After the same ${count} steps`
}
