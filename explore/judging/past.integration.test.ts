/** Explanations name the steps in which the facts that they state arose. */

import { describe, expect, test } from 'vitest'
import type { AnyView } from '../../kernel/index.js'
import { catalogue } from '../../properties/catalogue.js'
import type { Past } from '../../properties/kinds/past.js'
import { Sampler } from '../random/sample/sampler.js'
import { Judge } from './judge.js'
import { pastOf } from './past.js'
import { explain } from './recorded.js'

/** Returns the first violating random run, truncated at the violation. */
function violating(protocol: string, variant: string | undefined, config: string, name: string) {
  const suite = catalogue.find((each) => each.protocol.name === protocol)!
  const planted = suite.variants.find((each) => each.protocol.variant === variant)?.protocol ?? suite.protocol
  const property = suite.properties.find((each) => each.name === name)!
  const sampler = new Sampler(planted, [property], { config })
  const { findings } = sampler.batch({ seed: 1, start: 0, count: 400, depth: 100, open: [name] })
  const run = sampler.runAt(1, findings[0]!.run!, 100)
  const judge = new Judge(run.system)
  return { run: run.prefix(judge.failsAt(run, property)!), property, judge }
}

const impatient = violating(
  'two-phase-commit',
  'impatient-participant',
  'willing',
  'no participant commits while another aborts',
)

describe('the past of a run', () => {
  const past = pastOf(impatient.run)
  const last = impatient.run.length

  test('finds the step at which a predicate last became true', () => {
    const isPast = (step: number) => (view: object) => view === past.view(step)
    expect(past.since(() => true)).toBe(0)
    expect(past.since(() => false)).toBe(0)
    expect(past.since(isPast(last))).toBe(last)
    expect(past.since(isPast(2))).toBe(2)
    expect(past.since((view) => view !== past.view(2))).toBe(3)
    expect(past.since((view) => view !== past.view(last))).toBe(0)
  })

  test('treats a predicate that throws as false', () => {
    const step = past.since((view) => {
      if (view !== past.view(last)) throw new Error('not yet')
      return true
    })
    expect(step).toBe(last)
  })
})

describe('an explanation', () => {
  test('that names no step is followed by the last change of each field that it read', () => {
    const { run, judge, property } = impatient
    const explained = explain(run, { ...property, explain: () => 'It is so.' }, judge).why
    expect(explained).toEqual(['It is so.'])
    const reading = { ...property, explain: (view: AnyView) => votes(view) }
    const [, changes] = explain(run, reading, judge).why
    expect(changes).toMatch(/^Last changed: participant\d\.(?:vote|decision) @\d+/)
    const named = [...changes!.matchAll(/(\w+)\.(\w+) @(\d+)/g)].map(([, node, field, step]) => ({
      before: fieldOf(run, node!, field!, Number(step) - 1),
      at: fieldOf(run, node!, field!, Number(step)),
      last: fieldOf(run, node!, field!, run.length),
    }))
    expect(named.length).toBeGreaterThan(1)
    for (const { before, at, last } of named) {
      expect(at).not.toEqual(before)
      expect(at).toEqual(last)
    }
  })

  test('that names steps is unchanged', () => {
    const { run, judge, property } = impatient
    const explained = { ...property, explain: (view: AnyView, past: Past<AnyView>) => `${past.at(1)} ${votes(view)}` }
    expect(explain(run, explained, judge).why).toHaveLength(1)
  })

  test('of a Raft invariant names the steps that led to the violation', () => {
    const { run, judge, property } = violating(
      'raft',
      'commits-earlier-terms',
      'figure-8-b',
      'committed entries are on a majority',
    )
    const explained = explain(run, property, judge).why
    expect(explained[0]).toMatch(/^The committed entry 2 .* is only in the log of server\d, 1 of 3\.$/)
    expect(explained.join(' ')).toMatch(
      /committed entry 2 .* @\d+: .* must not commit it by counting .* dropped it @\d+: .* since @\d+/,
    )
  })
})

function votes({ nodes }: AnyView): string {
  const participants = nodes.participant as readonly { vote: string | null; decision: string | null }[]
  return `Votes and decisions: ${participants.map(({ vote, decision }) => `${vote} ${decision}`).join(', ')}.`
}

function fieldOf(run: typeof impatient.run, node: string, field: string, step: number): unknown {
  return (pastOf(run).view(step).stateOf(node) as Record<string, unknown>)[field]
}
