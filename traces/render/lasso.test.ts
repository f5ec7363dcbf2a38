/** Rendering of lassos: the start of the cycle, and the label after the last step. */
import { describe, expect, it } from 'vitest'
import { Story } from '../../test/traces/story.js'
import type { Trace } from '../trace.js'
import { renderProtocolTrace } from './render.js'

const HELLO = { type: 'hello' }

/** A sender retries on a timer, and every message is lost. */
const beacon = new Story({
  protocol: 'beacon',
  variant: null,
  config: { name: 'default', value: {} },
  budgets: { loss: null, timeout: null },
  property: { name: 'it is heard', kind: 'eventually' },
  minimality: 'unshrunk',
  origin: { seed: null, run: null, steps: 5 },
  roles: { sender: 'sender', receiver: 'receiver' },
  clients: [],
  why: ["@2 to @5 repeat forever, and 'it is heard' is never satisfied."],
  clock: true,
})
  .tick()
  .tick()
  .tick()
  .timeout('sender', 'again', { send: [['receiver', HELLO]] })
  .lose('m1')
  .trace()
const lassoAt = (start: number, minimality: Trace['minimality'] = 'unshrunk'): Trace => ({
  ...beacon,
  minimality,
  lasso: { start },
})
const plain = (ascii = false) => ({ width: 100, ascii, color: false })

describe('a lasso', () => {
  it('is drawn in Unicode and in ASCII', async () => {
    await expect(renderProtocolTrace(lassoAt(1), plain())).toMatchFileSnapshot('golden/lasso.100.txt')
    await expect(renderProtocolTrace(lassoAt(1), plain(true))).toMatchFileSnapshot('golden/lasso.ascii.txt')
  })

  it('marks the first step that repeats, and says what comes after the last', () => {
    const lines = renderProtocolTrace(lassoAt(3), plain()).split('\n')
    const mark = lines.findIndex((line) => line.includes('steps 4 to 5 repeat forever'))
    expect(lines[mark]).toMatch(/^↺/)
    expect(lines[mark + 1]).toMatch(/^ +4 /)
    expect(lines.join()).toContain('↺    and again from step 4')
    expect(renderProtocolTrace(lassoAt(4), plain())).toContain('step 5 repeats forever')
    expect(renderProtocolTrace(lassoAt(4), plain()).replaceAll(/\s+/g, ' ')).toContain(
      '5 steps; the last of them repeats forever',
    )
  })

  it('that stutters in its last state has no cycle marker', () => {
    const text = renderProtocolTrace(lassoAt(5, 'shortest'), plain())
    expect(text).not.toContain('from here on')
    expect(text).toContain('↺    it stays in this state forever')
    expect(text.replaceAll(/\s+/g, ' ')).toContain('5 steps; then nothing more happens; shortest possible')
  })
})
