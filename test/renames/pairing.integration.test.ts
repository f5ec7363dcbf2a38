/** What happens where a rename comes with another edit, and at the limits of the pairing. */
import { describe, expect, test } from 'vitest'
import { type Change, editedCopy, inCode } from './copy.js'
import { type Edit, FAMILIES, type Family } from './families.js'

const [commit, saga, leaders, sink] = FAMILIES as [Family, Family, Family, Family]

const LONG = { tags: ['long'] }

/** Checks the correct and the buggy copy, with these further changes, for the property of the bug. */
async function checkBoth(
  family: Family,
  changes: readonly Change[],
  { config = family.config, property = family.property } = {},
) {
  const results = []
  for (const design of [family.correct, family.buggy]) {
    const { check } = await editedCopy(family.name, ...design, ...changes)
    results.push(await check('--config', config, '--property', property))
  }
  return { codes: results.map(({ code }) => code), reports: results.map(({ report }) => report) }
}

describe('an operation', () => {
  const addsStatus: Edit[] = [
    ['  invoke: {\n', '$&    status: (state, { id }) => next(state, complete(id, state.decision ?? "abort")),\n'],
    ["[{ f: 'commit' }]),", "[{ f: 'commit' }, { f: 'status' }]),"],
  ]

  test('that is only added is omitted by the base', LONG, async () => {
    expect((await checkBoth(commit, addsStatus)).codes).toEqual([0, 1])
  })

  test('that is renamed while another is added leaves the comparison unknown, with both names', async () => {
    const { codes, reports } = await checkBoth(commit, [...addsStatus, inCode(commit.renames.operation!)])
    expect(codes).toEqual([2, 2])
    for (const report of reports) expect(report).toContain('whether the operation commit was renamed to submit')
  })

  test("whose value has another shape is replaced by the base's own", async () => {
    const reshaped: Edit[] = [
      ["[{ f: 'place', value }]", "[{ f: 'place', value: { order: value } }]"],
      ['place: (state, { id, value }, context)', 'place: (state, { id, value: { order: value } }, context)'],
    ]
    const { check } = await editedCopy(saga.name, ...reshaped)
    const { code, report } = await check('--config', saga.config, '--property', saga.property)
    expect(code, report).toBe(0)
  })

  test('is translated in a configuration that has no name', LONG, async () => {
    const clients = [[1, 2].map((value) => ({ f: 'put', key: 'x', value, at: 'leader1' }))]
    const config = JSON.stringify({ clients, faults: { clock: 1 } })
    expect((await checkBoth(leaders, [inCode(leaders.renames.operation!)], { config })).codes).toEqual([0, 1])
  })

  test('is paired in a configuration that is renamed too', LONG, async () => {
    const renames: Change[] = [inCode(leaders.renames.operation!), [`'${leaders.config}'`, "'skewed'"]]
    expect((await checkBoth(leaders, renames, { config: 'skewed' })).codes).toEqual([0, 1])
  })
})

describe('a property', () => {
  const renamed: Edit = [saga.property, 'no order hangs']

  test('that is renamed is named with its original', LONG, async () => {
    const { reports } = await checkBoth(saga, [renamed], { property: 'no order hangs' })
    expect(reports[0]).toContain(
      "lacks the shipped property 'no order is stuck' (taken to be renamed to 'no order hangs')",
    )
  })

  test('that is renamed and has a new reason passes only if the base shares its violations', async () => {
    // Either of its two reasons would identify it.
    const reworded: Edit[] = [
      ['so it never learns of the failure', 'and so waits forever'],
      ['without an outbox nothing publishes the event', 'the event is lost'],
    ]
    const { codes, reports } = await checkBoth(saga, [renamed, ...reworded], { property: 'no order hangs' })
    expect(codes).toEqual([0, 2])
    expect(reports[1]).toContain("whether the shipped property 'no order is stuck' was renamed to this one")
  })

  test('that is deleted is named', async () => {
    const { reports } = await checkBoth(commit, [['    neverReversed,\n', '']])
    expect(reports[0]).toContain("lacks the shipped property 'no participant reverses its decision'")
  })

  test('that is renamed is paired with that of the original, and still catches the bug', LONG, async () => {
    const { codes, reports } = await checkBoth(sink, [[sink.property, 'at most once']], { property: 'at most once' })
    expect(codes).toEqual([0, 1])
    expect(reports[1]).toContain(`'${sink.property}' (taken to be renamed to 'at most once')`)
  })

  test('that is renamed and weakened does not make its planted bug look harmless', LONG, async () => {
    const { checkPlantedBug } = await editedCopy(
      commit.name,
      inCode(commit.renames.operation!),
      ['no participant commits while another aborts', 'atomic'],
      ["'commit').length === 0 || participantsThatDecided(view, 'abort').length === 0", "'commit').length < 3"],
    )
    const { code, report } = await checkPlantedBug('decision-not-logged')
    expect(code, report).toBe(2)
  })
})

test('a role that is renamed in the reasons too never lets the bug pass', LONG, async () => {
  const property = commit.property.replace('participant', 'voter')
  const { codes, reports } = await checkBoth(commit, [commit.renames.role!], { property })
  expect(codes).toEqual([0, 2])
  expect(reports[1]).toContain(`the shipped property '${commit.property}' was renamed`)
})

test('a timer that is renamed does not keep an added one of its role from firing', LONG, async () => {
  const beginsLater: Edit[] = [
    [
      '{ retry: (state, context) => (state.isDone ? next(state) : request(',
      '{ begin: request, retry: (state, context) => (state.isDone ? next(state) : request(',
    ],
    ['init: (context) => request(Consumer(), context)', "init: () => next(Consumer(), setTimer('begin'))"],
  ]
  const renamed = [...beginsLater, inCode([/\bretry\b/g, 'resend'])]
  const { codes, reports } = await checkBoth(sink, renamed)
  expect(codes).toEqual([0, 1])
  expect(reports[0]).toContain('the added timers begin and flush,')
  // The renamed timer is no longer recognised once its handler is rewritten.
  const rewritten: Edit = ['(state.isDone ? next(state) : request(', '(state.offset === 2 ? next(state) : request(']
  expect((await checkBoth(sink, [...renamed, rewritten])).codes).toEqual([0, 1])
})
