/** The results of a check of the whole catalogue: one line per protocol, and the targets that need attention. */
import { protocolName } from '../../kernel/index.js'
import { isCaught } from '../../runner/check/index.js'
import { type Status, statusVerdict } from '../../runner/summary/index.js'
import { count } from '../../traces/render/index.js'
import { areAllPassesProved, configLines, cutText, isCut, isPlanted, type Section } from './section-text.js'
import type { Style } from './style.js'

const PRECEDENCE: readonly Status[] = ['failed', 'error', 'undecided']

export function catalogueLines(sections: readonly Section[], style: Style): string[] {
  const nameOf = (section: Section): string => protocolName(section[0]!.outcome.target.suite.protocol)
  const width = Math.max(...sections.map((section) => nameOf(section).length))
  return sections.flatMap((section) => {
    const status = PRECEDENCE.find((each) => section.some((row) => row.status === each)) ?? 'passed'
    const problems = section.filter((row) => row.status !== 'passed' && !isCut(row))
    return [
      `${style.mark(statusVerdict(status))} ${nameOf(section).padEnd(width)}  ${countsText(section)}`,
      ...problems.flatMap((row) => configLines(row, 0, style)),
    ]
  })
}

/** Example: `29 configurations, 4 proved; 13 of 13 planted bugs caught`. */
function countsText(section: Section): string {
  const cut = section.filter(isCut)
  if (cut.length > 0) return cutText(cut)
  const [configs, bugs] = [section.filter((row) => !isPlanted(row)), section.filter(isPlanted)]
  const proved = configs.filter(({ outcome }) => areAllPassesProved(outcome)).length
  const caught = bugs.filter(({ outcome }) => isCaught(outcome)).length
  const planted = bugs.length === 0 ? '' : `; ${caught} of ${count(bugs.length, 'planted bug')} caught`
  return `${count(configs.length, 'configuration')}, ${proved} proved${planted}`
}
