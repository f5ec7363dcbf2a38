/** The page of `check --markdown`, and what the HTML overview and `list --markdown` say about a user's variant. */
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { counter, FAILING, PASSING, projectWith } from '../check-projects.js'
import { expectRefused, quickly } from '../run.js'

const DESIGN = `
import { always, suite, vocabulary } from 'faultline'
import { Record } from 'immutable'
const { role, next, send, protocol, variant } = vocabulary()
const State = Record({ paid: 0 })
const shop = role({ init: () => next(State(), send('bank', { type: 'charge' })) })
const bank = role({ init: () => State(), durable: ['paid'], receive: { charge: (state) => next(state.set('paid', 1)) } })
const base = protocol({
  name: 'till', roles: { shop, bank }, cluster: () => ({ shop: 1, bank: 1 }), workload: () => [],
  configs: { small: { most: 1 }, large: { most: 2 } },
})
const tipping = variant(base, 'tipping', {
  bank: { durable: [], receive: { charge: (state) => next(state.set('paid', 2)) } },
})
const paid = ({ nodes }) => nodes.bank[0].paid
export const checks = suite(tipping, [
  always('nothing is refunded', (view) => paid(view) >= 0),
  always('priced', (view) => paid(view) <= view.config.most),
  always('payments are single', (view) => paid(view) <= 1, { lemma: true }),
], {
  worlds: false,
  waived: { 'payments are single': 'a <b>tip</b> | is added' },
  acceptedAnomalies: { 'priced': { small: 'small orders are rounded up' } },
})
`
const CHECK = 'check a.check.ts --runs 20 --no-database --markdown review.md'

async function reviewOf(source: string, flags = '') {
  const cwd = projectWith({ 'a.check.ts': source })
  const { code } = await quickly(`${CHECK} ${flags}`.trim(), { cwd })
  const read = (file: string): string => readFileSync(join(cwd, file), 'utf8')
  return { cwd, code, read, page: read('review.md') }
}

test('a review page has the change, the verdicts with their scope, and what was waived or accepted', async () => {
  const { cwd, code, page, read } = await reviewOf(DESIGN, '--expected --report pages')
  expect(code).toBe(0)
  for (const text of [
    '## till/tipping (a.check.ts)',
    '- Replaces bank.durable: a restart keeps nothing (base: paid)\n- Replaces bank.receive.charge',
    "charge: (state) => next(state.set('paid', 2))",
    '| nothing is refunded | always | ✓ proved | all 2 |',
    '| priced | always | ✓ proved | large |',
    '| large | 1 shop, 1 bank; no faults; most=2 |',
    '- no other configuration and no higher bound occurs (worlds: false)',
    '| payments are single | waived lemma, not checked | a \\<b\\>tip\\</b\\> \\| is added |',
    '| priced | accepted anomaly in small | small orders are rounded up |',
    '#### Expected: priced, in small',
    'paid 0→2',
  ])
    expect(page).toContain(text)
  expect(read('pages/index.html')).toContain(
    '<h4>payments are single</h4><div><p><b>waived lemma, not checked</b>: a &#60;b&#62;tip',
  )
  const { stdout } = await quickly('list a.check.ts --markdown', { cwd })
  expect(stdout).toContain('## till/tipping')
  expect(stdout).toContain('a \\<b\\>tip\\</b\\> \\| is added')
  expect(stdout).not.toMatch(/docs\/|properties\/suites|a test/)
})

test('without the source, the page does not quote the change, and a lone counterexample still leads to the waivers', async () => {
  const { page, read } = await reviewOf(DESIGN, '--config small --property priced --no-source --html page.html')
  expect(page).toContain('Replaces bank.receive.charge')
  expect(page).not.toContain('state.set')
  const overview = /id="overview" data-page>([^<]+)/.exec(read('page.html'))![1]!
  expect(gunzipSync(Buffer.from(overview, 'base64')).toString()).toContain('small orders are rounded up')
})

test('the table of faults is in the page only on request', async () => {
  expect((await reviewOf(PASSING)).page).not.toContain('### Faults')
  expect((await reviewOf(PASSING, '--tolerance')).page).toMatch(
    /### Faults\n.*\| [^|]*duplicat[^|]*\| [^|]*stays small/s,
  )
})

test.each([
  ['a pass', PASSING, 0, /^# Faultline check\n\n\*\*Passed/],
  ['a violation', FAILING, 1, /\*\*Failed.*✗ violated in 2 steps.*```text\n✗ VIOLATED/s],
  ['a broken file', 'export const = 1', 254, /\*\*Nothing was checked/],
  ['markup in a name', counter({ limit: 1, property: '```\n# <i>' }), 1, /^(?!.*\n# <i>).*\n````text\n/s],
])('the page reports %s', async (_, source, code, expected) => {
  expect(await reviewOf(source)).toMatchObject({ code, page: expect.stringMatching(expected) })
})

test('a later check replaces the page, unless somebody has edited it', async () => {
  const { cwd, page, read } = await reviewOf(PASSING)
  const file = join(cwd, 'review.md')
  writeFileSync(file, page.replaceAll('\n', '\r\n'))
  expect((await quickly(CHECK, { cwd })).code).toBe(0)
  expect(read('review.md')).toBe(page)
  appendFileSync(file, 'Approved.\n')
  await expectRefused(CHECK, /is not an unedited review page/, { cwd })
  writeFileSync(file, page.replace('### Scope', 'Why so small?\n\n### Scope'))
  await expectRefused(CHECK, /is not an unedited review page/, { cwd })
  expect(read('review.md')).toContain('Why so small?')
})
