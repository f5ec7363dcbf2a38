/** `faultline mutate`: checks the mutants of a model against its suite, and reports the survivors. */
import { expandTargets, onlyTarget } from '../../runner/loading/index.js'
import { type MutateFlags, type MutationProgress, mutantLocator, runMutate } from '../../runner/mutate/index.js'
import type { OutputFlags } from '../../runner/options/index.js'
import { exitCodeOf, writeText } from '../../runner/platform/index.js'
import { print, printJson } from '../print.js'
import { mutateText } from '../text/mutate-text.js'
import { ProgressLine } from '../text/progress-line.js'
import { styleOf } from '../text/style.js'
import { withReportFiles } from './report-files.js'

const PHASES = {
  original: 'configurations of the original',
  mutants: 'mutants',
  survivors: 'long checks of survivors',
  neighbours: 'survivors in neighbouring configurations',
}

export const mutateCommand = (target: string, flags: MutateFlags & OutputFlags): Promise<number> =>
  withReportFiles(flags, () => mutateAndReport(target, flags))

async function mutateAndReport(target: string, flags: MutateFlags & OutputFlags): Promise<number> {
  const { words } = await expandTargets([target], flags.modelFile)
  const line = new ProgressLine(flags.quiet === true)
  const begin = performance.now()
  let activity = 'starting'
  const draw = (): void => line.draw([activity, `${((performance.now() - begin) / 1000).toFixed(0)} s`])
  const onProgress = ({ phase, done, total }: MutationProgress): void => {
    activity = `${done}/${total} ${PHASES[phase]}`
    draw()
  }
  const word = onlyTarget(words, 'of mutate')
  // One trial may take minutes, during which no count changes.
  const output = await line.tickDuring(() => runMutate(word, flags, onProgress), draw)
  if (flags.json) printJson(output, flags)
  else print(mutateText(output, styleOf(flags), flags, await mutantLocator(word, flags)), flags)
  if (flags.html !== undefined) writeText(flags.html, (await import('../pages/mutate-page.js')).mutatePage(output))
  if (flags.html !== undefined && !flags.json && !flags.quiet) print(`page: ${flags.html}\n`, flags)
  return exitCodeOf(output.verdict)
}
