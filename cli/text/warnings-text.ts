/** Formats warnings about a model, one per line. They are printed with `--quiet` too. */
import { warningLines } from '../../runner/check/wording/index.js'
import { isVerbose } from '../../runner/platform/index.js'
import { escapeInvisible } from '../../traces/render/index.js'
import type { Style } from './style.js'
import { fitToWidth } from './wrap.js'

export const warningsText = (outcomes: Parameters<typeof warningLines>[0], style: Style): string =>
  warningLines(outcomes, isVerbose())
    .map((line) => `${fitToWidth(escapeInvisible(line), style)}\n`)
    .join('')
