/** Client-visible properties of replicated registers. Source: Herlihy & Wing (1990); Stateright's register examples. */
import { linearizable, register } from '../../../checkers/index.js'
import type { ViewOf } from '../../../kernel/index.js'
import {
  abdRegister,
  lossyPingPong,
  paxosRegister,
  pingPong,
  singleCopyRegister,
  type TesterState,
} from '../../../models/specs/index.js'
import { operationsOf, UNWRITTEN } from '../../../models/specs/register-client.js'
import { always, sometimes } from '../../kinds/property.js'
import type { Property } from '../../kinds/property-types.js'
import { suite } from '../../kinds/suite.js'
import { historyOfThreads, isAtomic } from './tester-history.js'

interface TesterView {
  readonly observers: { readonly tester: TesterState }
}

const checker = linearizable(register({ initial: UNWRITTEN }))

const isLinearizable = ({ observers }: TesterView): boolean => isAtomic(observers.tester, UNWRITTEN)

function explain({ observers }: TesterView): readonly string[] {
  const result = checker.check(historyOfThreads(operationsOf(observers.tester)))
  if (result.verdict !== 'invalid') return []
  return result.evidence === undefined ? [result.reason] : (checker.explain?.(result.evidence) ?? [result.reason])
}

const reads = ({ observers }: TesterView) =>
  operationsOf(observers.tester)
    .flat()
    .filter(({ f, isCompleted }) => f === 'read' && isCompleted)

const atomic: Property<TesterView> = always('linearizable', isLinearizable, { explain })
const someRead: Property<TesterView> = sometimes('a client reads what was put', (view) => reads(view).length > 0, {
  title: 'a read returns a written value',
})
const readsA: Property<TesterView> = sometimes(
  'the first put is read',
  (view) => reads(view).some(({ value }) => value === 'A'),
  { title: 'a read returns the value of the first put' },
)
const readsB: Property<TesterView> = sometimes(
  'the second put is read',
  (view) => reads(view).some(({ value }) => value === 'B'),
  { title: 'a read returns the value of the second put' },
)

export const singleCopyRegisterSuite = suite(singleCopyRegister, [
  always<ViewOf<typeof singleCopyRegister>>(atomic.name, isLinearizable, {
    explain,
    refuted: ({ servers, clients }) => {
      if (servers === 1) return undefined
      return servers === 2 && clients === 2 ? 'writes to one server are never replicated to the other' : null
    },
  }),
  readsA,
  readsB,
])

export const abdRegisterSuite = suite(abdRegister, [atomic, readsA, readsB])

export const paxosRegisterSuite = suite(paxosRegister, [atomic, someRead, readsA, readsB])

type PingPongView = ViewOf<typeof pingPong>

const counts = ({ nodes }: PingPongView) => [nodes.pinger[0]!.count, nodes.ponger[0]!.count] as const
const countsDifferByOne = always<PingPongView>(
  'the two are never more than one apart',
  (view) => {
    const [pinger, ponger] = counts(view)
    return pinger <= ponger && ponger <= pinger + 1
  },
  { title: "the ponger's count equals the pinger's or exceeds it by one" },
)
const bothReachMax = sometimes<PingPongView>(
  'both count to the end',
  (view) => counts(view).every((n) => n === view.config.max),
  { title: 'both counters reach the maximum' },
)

export const pingPongSuite = suite(pingPong, [countsDifferByOne, bothReachMax])
export const lossyPingPongSuite = suite(lossyPingPong, [countsDifferByOne, bothReachMax])
