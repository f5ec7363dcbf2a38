/** The progress line never wraps, because erasing it would then leave rows behind. */
import { expect, test } from 'vitest'
import { withIo } from '../../../cli/io.js'
import { ProgressLine } from '../../../cli/text/progress-line.js'

test.each([
  [80, '1,000 states · depth 7'],
  [22, '1,000 states'],
  [6, '1,000'],
])('on %i columns it is %s', (columns, line) => {
  const written: string[] = []
  const stderr = { isTTY: true, columns, write: (text: string) => written.push(text) }
  withIo({ stdout: stderr, stderr, env: {}, argv: [] }, () => new ProgressLine(false).draw(['1,000 states', 'depth 7']))
  expect(written).toEqual([`\r\x1b[K${line}`])
})
