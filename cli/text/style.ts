/** Output style: colours, symbols and width. */

import pico from 'picocolors'
import type { Colors } from 'picocolors/types.js'
import type { Verdict } from '../../checkers/index.js'
import type { OutputFlags } from '../../runner/options/index.js'
import { isVerbose } from '../../runner/platform/index.js'
import type { RenderOptions } from '../../traces/render/index.js'
import { currentIo } from '../io.js'

export interface Style {
  readonly colors: Colors
  readonly dot: string
  readonly atMost: string
  readonly mark: (verdict: Verdict) => string
  /** As wide as a mark, for a result that is neither good nor bad. */
  readonly neutralMark: string
  readonly isTerminal: boolean
  readonly render: RenderOptions
}

export const summaryOption = (): RenderOptions['summary'] => (isVerbose() ? undefined : { hint: 'see --verbose' })

const WIDTH_MIN = 80
const WIDTH_MAX = 160
const WIDTH_PIPED = 100

/** Uses colour only on a terminal that supports it. The width is the terminal's, or fixed if output is piped. */
export function styleOf(flags: OutputFlags): Style {
  const { stdout, env } = currentIo()
  const isTerminal = stdout.isTTY === true
  const color = flags.color && isTerminal && (env.NO_COLOR ?? '') === '' && env.TERM !== 'dumb'
  const colors = pico.createColors(color)
  const ascii = flags.ascii === true
  const [valid, invalid] = ascii ? ['ok', 'XX'] : ['✓', '✗']
  const marks = { valid: colors.green(valid), invalid: colors.red(invalid), unknown: colors.yellow(ascii ? '??' : '?') }
  const columns = isTerminal ? (stdout.columns ?? WIDTH_PIPED) : WIDTH_PIPED
  return {
    colors,
    dot: ascii ? '|' : '·',
    atMost: ascii ? '<=' : '≤',
    mark: (verdict) => marks[verdict],
    neutralMark: ascii ? '--' : '·',
    isTerminal,
    render: {
      width: Math.min(WIDTH_MAX, Math.max(WIDTH_MIN, columns)),
      ascii,
      color,
      summary: summaryOption(),
    },
  }
}
