/** The text and JSON reports of a comparison. JSON field names are a public interface. */

import { budgetsJson } from '../../kernel/system/index.js'
import type { ComparedConfigs, Comparison, ComparisonPlan, SideNames } from '../../runner/check/compare/index.js'
import type { CheckFlags } from '../../runner/check/index.js'
import { budgetsText } from '../../runner/check/wording/index.js'
import { isGeneral } from '../../runner/loading/index.js'
import type { OutputFlags } from '../../runner/options/index.js'
import { faultlineCommand } from '../../runner/platform/index.js'
import { type Divergence, lastStep, otherSide, withSidesSwapped } from '../../traces/compare/index.js'
import { divergenceSentence, divergenceView, renderDivergence } from '../../traces/render/compare/index.js'
import { count } from '../../traces/render/index.js'
import type { Style } from './style.js'

/** `file` is the path of the saved trace. */
export interface ComparisonContext {
  readonly file: string | undefined
  readonly seconds: number
}

export function comparisonJson(
  { decisive: comparison, compared, omitted }: ComparedConfigs,
  plan: ComparisonPlan,
  context: ComparisonContext,
): object {
  const { verdict, reason, divergence } = comparison
  const { names, depth, seed, scheduler } = plan
  return {
    verdict,
    ...(reason === undefined ? {} : { reason }),
    ...names,
    config: comparison.config,
    complete: false,
    bounds: { runs: comparison.runsMax, depth, ...budgetsJson(comparison.budgets) },
    runs: comparison.runs,
    steps: comparison.steps,
    seed,
    scheduler,
    seconds: context.seconds,
    configs: compared.map(({ config, verdict, runs, steps }) => ({ config, verdict, runs, steps })),
    notCompared: omitted,
    ...(comparison.found === undefined ? {} : { found: comparison.found }),
    ...(divergence === undefined ? {} : { divergence: divergenceJson(divergence, context.file) }),
  }
}

/** Describes the step at which two protocols diverge. `file` is the path of the saved trace. */
export function divergenceJson(divergence: Divergence, file: string | undefined): object {
  const { step, kind, differsIn, foundIn } = divergence
  const trace = divergence[foundIn]
  const view = divergenceView(divergence)
  const event = lastStep(divergence, foundIn)?.event
  return {
    step,
    kind,
    differsIn,
    foundIn,
    length: trace.steps.length,
    minimality: trace.minimality,
    sentence: divergenceSentence(divergence),
    event: event === undefined ? null : view.eventJson(event),
    ...(trace.origin.run === null ? {} : { run: trace.origin.run }),
    ...(file === undefined ? {} : { trace: file }),
    base: view.sideJson(divergence, 'base'),
    variant: view.sideJson(divergence, 'variant'),
  }
}

/** Returns the diagram, or nothing with `--quiet`. */
export function divergenceText(
  divergence: Divergence,
  { names, isReversed }: { readonly names: SideNames; readonly isReversed: boolean },
  then: readonly string[],
  style: Style,
  { quiet }: OutputFlags,
): string {
  if (quiet) return ''
  const shown = isReversed ? withSidesSwapped(divergence) : divergence
  const shownNames = isReversed ? { base: names.variant, variant: names.base } : names
  return `\n${renderDivergence(shown, { names: shownNames, then }, style.render)}`
}

export function comparisonText(
  { decisive, compared, omitted }: ComparedConfigs,
  plan: ComparisonPlan,
  { file }: ComparisonContext,
  style: Style,
  flags: CheckFlags & OutputFlags,
): string {
  const { verdict, divergence } = decisive
  const lines = [
    ...compared.flatMap((comparison) => configLines(comparison, plan, style)),
    // One difference answers the question.
    ...(verdict === 'invalid' ? [] : omittedLines(omitted, plan, flags)),
  ]
  const drawn = divergence ? divergenceText(divergence, plan, [], style, flags) : ''
  const other = divergence?.foundIn === 'variant' ? plan.words.base : plan.words.variant
  const where =
    file === undefined || flags.quiet
      ? ''
      : `\ntrace: ${file}   (${faultlineCommand('replay', file, '--against', other)})\n`
  return `${lines.join('\n')}\n${drawn}${where}`
}

function configLines(
  { config, verdict, reason, found, runs, steps, budgets, errors }: Comparison,
  { names, isReversed, hasFaults, seed, depth, scheduler }: ComparisonPlan,
  style: Style,
): string[] {
  const { dot, atMost, colors } = style
  const result = {
    invalid: () => `different in run ${found!.run} of the ${isReversed ? otherSide(found!.side) : found!.side}`,
    unknown: () => `unknown: ${reason}`,
    valid: () => `no difference up to ${count(runs, 'run')} of each`,
  }[verdict]()
  const effort = [count(runs, 'run'), count(steps, 'step'), `seed ${seed}`, `scheduler ${scheduler}`]
  const bounds = [...effort, `depth ${atMost} ${depth}`, ...(hasFaults ? [budgetsText(budgets, style, errors)] : [])]
  return [
    `${colors.bold(`${names.base} against ${names.variant}`)} ${dot} ${config}`,
    `  ${style.mark(verdict)} ${result}`,
    `  ${colors.dim(bounds.join(` ${dot} `))}`,
  ]
}

function omittedLines(
  omitted: ComparedConfigs['omitted'],
  { words }: ComparisonPlan,
  { modelFile }: CheckFlags,
): string[] {
  const [unselected, different] = [
    omitted.filter(({ reason }) => reason === 'not-selected').map(({ config }) => config),
    omitted.filter(({ reason }) => reason === 'different').map(({ config }) => config),
  ]
  const lines: string[] = []
  if (unselected.length > 0) {
    const config = unselected.find((each) => isGeneral({ config: each })) ?? unselected[0]!
    const target = [words.base, ...(modelFile === undefined ? [] : ['--model-file', modelFile])]
    lines.push(
      `Configurations not compared: ${unselected.join(', ')}`,
      `  compare one: ${faultlineCommand('check', ...target, '--against', words.variant, '--config', config)}`,
    )
  }
  if (different.length > 0)
    lines.push(`Configurations not compared, since the two do not define them alike: ${different.join(', ')}`)
  return lines
}
