/**
 * Compares liveness under a constraint with a plain oracle, on random machines that are finite without their constraint
 * too. The oracle therefore knows which properties fail only beyond it.
 */
import seedrandom from 'seedrandom'
import { expect, test } from 'vitest'
import { type AnyView, Run, System } from '../../../kernel/index.js'
import { oneOf, range, variables } from '../../../kernel/machine/index.js'
import { protocolOf } from '../../../kernel/machine-adapter/internal.js'
import { adaptProperty, type LivenessProperty } from '../../../properties/internal.js'
import { eventually, eventuallyAlways, leadsTo, machineSuite } from '../../../properties/kinds/index.js'
import { exhaustMachine } from '../../../test/searches/machines.js'
import { LassoFinder } from '../progress/index.js'

/** Only `count` is constrained. */
interface State {
  readonly x: number
  readonly count: number
}
type Test = (state: State) => boolean
interface Action {
  readonly name: string
  readonly guard: Test
  readonly outcomes: readonly ((state: State) => State)[]
}
interface Claim {
  readonly kind: 'leadsTo' | 'eventually' | 'eventuallyAlways'
  readonly from: Test
  readonly goal: Test
  readonly fairness: { readonly weak: string[]; readonly strong: string[] }
}

const MACHINES = 100
const STATES: readonly State[] = range(0, 2).flatMap((x) => range(0, 3).map((count) => ({ x, count })))
const INITIAL = STATES[0]!

function randomCase(seed: number) {
  const random = seedrandom.alea(String(seed))
  const pick = <T>(options: readonly T[]): T => options[Math.floor(random() * options.length)]!
  const randomTest = (): Test => {
    const k = pick([0, 1, 2])
    return pick<Test>([({ x }) => x === k, ({ x }) => x !== k, ({ x, count }) => x === k || count % 2 === k % 2])
  }
  const randomOutcome = (): Action['outcomes'][number] => {
    const [shift, increment] = [pick([0, 1, 2]), pick([0, 0, 1])]
    return ({ x, count }) => ({ x: (x + shift) % 3, count: (count + increment) % 4 })
  }
  const actions = range(1, pick([2, 3, 4])).map(
    (i): Action => ({ name: `A${i}`, guard: randomTest(), outcomes: range(1, pick([1, 1, 2])).map(randomOutcome) }),
  )
  const claims = (['leadsTo', 'leadsTo', 'eventually', 'eventuallyAlways'] as const).map((kind): Claim => {
    const strengths = actions.map(() => pick(['weak', 'weak', 'strong', 'strong', 'none']))
    const named = (strength: string): string[] =>
      actions.flatMap(({ name }, i) => (strengths[i] === strength ? name : []))
    return { kind, from: randomTest(), goal: randomTest(), fairness: { weak: named('weak'), strong: named('strong') } }
  })
  const most = pick([1, 2])
  return { actions, claims, isWithin: ({ count }: State) => count <= most }
}

class Oracle {
  constructor(
    private readonly actions: readonly Action[],
    private readonly isWithin: Test,
  ) {}

  /** The steps that change the state, with or without the constraint. */
  #steps(state: State): { readonly name: string; readonly to: State }[] {
    const canonical = ({ x, count }: State): State => STATES[4 * x + count]!
    return this.actions
      .flatMap(({ name, guard, outcomes }) =>
        guard(state) ? outcomes.map((f) => ({ name, to: canonical(f(state)) })) : [],
      )
      .filter(({ to }) => to !== state)
  }

  #reach(starts: readonly State[], isAllowed: Test): State[] {
    const seen = new Set(starts.filter(isAllowed))
    for (const state of seen) for (const { to } of this.#steps(state)) if (isAllowed(to)) seen.add(to)
    return [...seen]
  }

  /** The states of `region` in which an obligation from within the constraint is open. */
  #waiting({ kind, from, goal }: Claim, region: Test): State[] {
    if (kind === 'eventuallyAlways') return this.#reach([INITIAL], region)
    const starts = kind === 'leadsTo' ? this.#reach([INITIAL], this.isWithin).filter(from) : [INITIAL]
    return this.#reach(starts, (state) => region(state) && !goal(state))
  }

  /** Tries every set of states as the one that a run repeats forever, with all the steps among them. */
  #fails(claim: Claim, region: Test): boolean {
    const { weak, strong } = claim.fairness
    const waiting = this.#waiting(claim, region)
    return range(1, 2 ** waiting.length - 1).some((bits) => {
      const members = waiting.filter((_, i) => (bits >> i) & 1)
      const isMember: Test = (state) => members.includes(state)
      if (members.every(claim.goal) || members.some((each) => this.#reach([each], isMember).length < members.length))
        return false
      const enables = (name: string) => (state: State) => this.#steps(state).some((step) => step.name === name)
      const isTaken = (name: string): boolean =>
        members.some((state) => this.#steps(state).some((step) => step.name === name && isMember(step.to)))
      return (
        weak.every((name) => isTaken(name) || !members.every(enables(name))) &&
        strong.every((name) => isTaken(name) || !members.some(enables(name)))
      )
    })
  }

  truthOf(claim: Claim): 'fails inside' | 'fails beyond' | 'holds, but leaves' | 'holds' {
    if (this.#fails(claim, this.isWithin)) return 'fails inside'
    if (this.#fails(claim, () => true)) return 'fails beyond'
    const leaves: Test = (state) => this.#steps(state).some(({ to }) => !this.isWithin(to))
    return this.#waiting(claim, this.isWithin).some(leaves) ? 'holds, but leaves' : 'holds'
  }
}

const { machine } = variables(() => ({ x: oneOf(0, 1, 2), count: oneOf(0, 1, 2, 3) }))

function propertyOf({ kind, from, goal, fairness }: Claim, index: number) {
  const name = `claim ${index}`
  if (kind === 'leadsTo') return leadsTo<State>(name, from, goal, { fairness })
  return (kind === 'eventually' ? eventually : eventuallyAlways)<State>(name, goal, { fairness })
}

const ALLOWED = {
  'fails inside': ['invalid'],
  'fails beyond': ['left'],
  'holds, but leaves': ['left'],
  holds: ['valid', 'vacuous'],
}

test('searches and continued runs agree with an oracle that sees beyond the constraint', () => {
  const seen = new Set<string>()
  for (const seed of range(1, MACHINES)) {
    const { actions, claims, isWithin } = randomCase(seed)
    const steps = actions.map(({ name, guard, outcomes }) => [
      name,
      (s: State) => guard(s) && outcomes.map((f) => f(s)),
    ])
    const model = machine({
      name: `random${seed}`,
      configs: { only: {} },
      init: () => INITIAL as never,
      constraint: () => isWithin,
      actions: () => Object.fromEntries(steps),
    })
    const properties = claims.map(propertyOf)
    const verdicts = exhaustMachine(machineSuite(model, properties as never)).properties
    const [oracle, system] = [new Oracle(actions, isWithin), new System(protocolOf(model))]
    for (const [i, { verdict, reason = '' }] of verdicts.entries()) {
      const truth = oracle.truthOf(claims[i]!)
      const answer = verdict !== 'unknown' ? verdict : reason.includes('leaves it') ? 'left' : reason.split(':')[0]
      expect(ALLOWED[truth], `seed ${seed}, claim ${i} ${truth}`).toContain(answer)
      seen.add(`${truth}: ${answer}`)
      // A run cannot leave the constraint, and must not take its edge for a deadlock.
      const finder = new LassoFinder(system, adaptProperty(model, properties[i] as never) as LivenessProperty<AnyView>)
      if (finder.extendFairly(new Run(system)) === undefined) continue
      expect(truth, `the lasso of seed ${seed}, claim ${i}`).toBe('fails inside')
      seen.add('lasso')
    }
  }
  const cases = Object.entries(ALLOWED).flatMap(([truth, answers]) => answers.map((answer) => `${truth}: ${answer}`))
  expect(seen).toEqual(new Set([...cases, 'lasso']))
})

test('a step that leaves the constraint prevents a pass even if it is not fair', () => {
  const model = machine({
    name: 'overtaken',
    configs: { only: {} },
    init: () => ({ x: 0, count: 0 }),
    constraint: () => (state) => state.count === 0,
    actions: () => ({
      Finish: ({ count }) => count === 0 && { x: 1 },
      Overtake: ({ x }) => x === 0 && { count: 1 },
    }),
  })
  const finishes = eventually<State>('finishes', ({ x }) => x === 1, { fairness: { weak: ['Finish'] } })
  expect(exhaustMachine(machineSuite(model, [finishes as never])).properties).toMatchObject([
    { verdict: 'unknown', reason: expect.stringContaining("'Overtake' leaves it") },
  ])
})
