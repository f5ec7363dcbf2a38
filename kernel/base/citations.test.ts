import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { withCitations } from './citations.js'

const format = ({ step }: { step: number }) => `@${step}`

test('recovers exactly the citations, whatever the text around them', async () => {
  const text = fc.string({ unit: fc.constantFrom('@', '1', '2', ' ', 'a', '\ue000', '\ue001', '🐙'), minLength: 1 })
  const citation = fc.integer({ min: 1, max: 12 }).map((step) => ({ step }))
  await fc.assert(
    fc.property(text, fc.array(fc.tuple(citation, text)), (first, rest) => {
      const parts = [first, ...rest.flat()]
      const found = withCitations(format, (cite) => [
        parts.map((part) => (typeof part === 'string' ? part : cite(part))).join(''),
      ])
      expect(found).toEqual([parts])
    }),
    { seed: 1 },
  )
})

test('citations survive padding, quoting and comparison', () => {
  const found = withCitations(format, (cite) => [
    `${cite({ step: 7 }).padStart(4)}|`,
    JSON.stringify([...new Set([cite({ step: 2 }), cite({ step: 2 })])]),
  ])
  expect(found).toEqual([
    ['  ', { step: 7 }, '|'],
    ['["', { step: 2 }, '"]'],
  ])
})

test('a sentence that edits a citation is printed as written, and cites nothing', () => {
  const found = withCitations(format, (cite) => [
    cite({ step: 7 }).replace('@', 'step '),
    cite({ step: 7 }).replace('@', '#'),
    cite({ step: 7 }).slice(1),
    cite({ step: 7 }),
  ])
  expect(found).toEqual([['step 7'], ['#7'], ['7'], [{ step: 7 }]])
})
