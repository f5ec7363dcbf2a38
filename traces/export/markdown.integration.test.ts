/** Checks the Markdown export with a GitHub Flavored Markdown parser. */

import * as fc from 'fast-check'
import { lexer, type Token, type Tokens, walkTokens } from 'marked'
import { describe, expect, it } from 'vitest'
import { tries } from '../../test/harness/thorough.js'
import { arbitraryTrace } from '../../test/traces/arbitrary.js'
import { failoverLosesWrite, impatientParticipant } from '../../test/traces/fixtures.js'
import { HOSTILE, hostile } from '../../test/traces/hostile.js'
import { partsToProse, sentencesOf } from '../explanation/index.js'
import { escapeInvisible } from '../render/text.js'
import { markdownText, toMarkdown } from './markdown.js'

/** Removes the word joiners that prevent autolinking. */
const plain = (text: string) => text.replaceAll('\u2060', '')

const ENTITIES: Readonly<Record<string, string>> = {
  '&amp;': '&',
  '&lt;': '<',
  '&gt;': '>',
  '&quot;': '"',
  '&#39;': "'",
}

function tokensOf(text: string): Token[] {
  const found: Token[] = []
  walkTokens(lexer(text), (token) => void found.push(token))
  return found
}

/** Returns inline Markdown as rendered text. */
function readBack(text: string): string {
  const seen = tokensOf(text).filter(({ type }) => !['paragraph', 'space'].includes(type))
  expect(seen.map(({ type }) => type).filter((type) => type !== 'text' && type !== 'escape')).toEqual([])
  return plain(seen.map((token) => ENTITIES[(token as Tokens.Text).text] ?? (token as Tokens.Text).text).join(''))
}

const tableIn = (text: string) => tokensOf(text).find(({ type }) => type === 'table') as Tokens.Table
const headingsIn = (text: string) =>
  tokensOf(text).flatMap((token) => (token.type === 'heading' ? [(token as Tokens.Heading).text] : []))

describe('a report in Markdown', () => {
  it('has what went wrong, why, what to change, a row for each step, and how to replay it', () => {
    const notes = [
      { label: 'BUG', text: 'it does not wait' },
      { label: 'CHANGE', text: '@4: wait for the decision', parts: [{ step: 4 }, ': wait for the decision'] },
    ]
    const { text } = toMarkdown(impatientParticipant, { notes, file: 'my trace.json' })
    expect(headingsIn(text).slice(1)).toEqual([
      'What went wrong',
      'Why',
      'What to change',
      'Steps',
      'Still in flight',
      'What it needed',
      'How it was found',
      'Replay',
    ])
    expect(text).toContain('participant1 committed in step 7')
    expect(text).toContain('\nStep 4: wait for the decision\n')
    const { header, rows } = tableIn(text)
    expect(header.map((cell) => cell.text)).toEqual(['step', 'who', 'what', 'effect'])
    expect(rows.map(([number]) => number!.text)).toEqual(impatientParticipant.steps.map((_, i) => `${i + 1}`))
    expect(text).toContain("```sh\nnpx faultline replay 'my trace.json'\n```")
  })

  it('shows only the relevant steps of a long run, and counts the others', () => {
    const [first] = failoverLosesWrite.steps
    const steps = [...Array.from({ length: 500 }, () => first!), ...failoverLosesWrite.steps]
    const { text, losses } = toMarkdown({ ...failoverLosesWrite, steps, why: ['it began @7'] })
    const { rows } = tableIn(text)
    expect(rows.length).toBeLessThan(40)
    expect(
      rows.slice(0, 3).map((cells) =>
        cells
          .map((cell) => cell.text)
          .slice(0, 3)
          .join(),
      ),
    ).toEqual([
      expect.stringMatching(/^…,,6 steps/),
      expect.stringMatching(/^7,/),
      expect.stringMatching(/^…,,\d+ steps/),
    ])
    expect(losses).toContain('earlier steps that the explanation does not cite')
  })

  it.each([
    ['lost @7', 'lost in step 7'],
    ['after @7, @8 and @9', 'after step 7, step 8 and step 9'],
    ['@1 to @4 repeat (@2–@3)', 'Steps 1 to 4 repeat (steps 2–3)'],
    ['after step @4', 'after step 4'],
  ])('writes out references to steps: %s', (text, expected) => {
    expect(partsToProse(sentencesOf({ why: [text] })[0]!.parts)).toBe(expected)
  })

  it.each([
    '# a heading',
    '- a list',
    '1. one',
    '2) two',
    '> quoted',
    'a | b \\| c',
    '*a* __b__ ~~c~~ `d` ``e``',
    '[a](https://example.org) ![b](c)',
    'https://example.org www.example.org a@example.org',
    '<b>a</b> &lt; &amp; <!-- b -->',
    '@somebody #12 :bug: $x$',
    'lib@6 and a@1.com, @7',
    '===',
    ...HOSTILE,
  ])('shows text as it is: %j', (text) => {
    const seen = escapeInvisible(text)
    expect(readBack(markdownText(seen)).trim()).toBe(seen.trim())
    expect(markdownText(seen)).not.toMatch(/(^|\W)[@#]\w|:\w+:|https?:\/\//)
  })

  it('never lets model names or values become syntax', async () => {
    const isSyntax = ({ type }: Token) =>
      ['link', 'image', 'em', 'strong', 'del', 'codespan', 'hr', 'blockquote'].includes(type)
    const check = (text: string, rows: number) => {
      const tokens = tokensOf(text)
      expect(tokens.filter(isSyntax)).toEqual([])
      expect(tokens.filter(({ type }) => type === 'html').map(({ raw }) => raw.trim())).toEqual([
        expect.stringMatching(/^<!-- lost: [^<>]* -->$/),
      ])
      expect(tokens.filter(({ type }) => type === 'code')).toHaveLength(1)
      const table = tableIn(text)
      expect(table?.rows.length ?? 0).toBe(rows)
      for (const cells of table?.rows ?? []) expect(cells).toHaveLength(4)
    }
    check(toMarkdown(hostile, { notes: [{ label: 'BUG', text: HOSTILE[0] }] }).text, hostile.steps.length)
    await fc.assert(
      fc.property(arbitraryTrace, (trace) => check(toMarkdown(trace).text, trace.steps.length)),
      { numRuns: tries(100, 2_000) },
    )
  })
})
