/** Counterexamples say when a property has read a node that is down. */
import { Record } from 'immutable'
import { expect, test } from 'vitest'
import { type ViewOf, vocabulary } from '../../../kernel/index.js'
import {
  type AnyProperty,
  always,
  eventually,
  everyStep,
  finallyHolds,
  forEachNodeStep,
  neverDecreases,
} from '../../../properties/kinds/index.js'
import { erased } from '../../../test/protocols/minimal.js'
import { searchOf } from '../../exhaustive/index.js'

const { role, next, send, setTimer, protocol } = vocabulary<{
  role: 'server'
  message: { type: 'handover' }
  timer: 'resign'
}>()
const Server = Record({ leads: false, resigned: 0, term: 0, successor: null as string | null })

const handover = protocol({
  name: 'handover',
  roles: {
    server: role({
      init: ({ self }) => (self === 'server1' ? next(Server({ leads: true }), setTimer('resign')) : next(Server())),
      durable: ['term'],
      timeout: {
        resign: () =>
          next(Server({ resigned: 1, term: 1, successor: 'server2' }), send('server2', { type: 'handover' })),
      },
      receive: { handover: (state) => next(state.merge({ leads: true, term: 1 })) },
    }),
  },
  cluster: () => ({ server: 2 }),
  configs: { only: {} },
  workload: () => [],
  faults: { crash: 1 },
})
type View = ViewOf<typeof handover>

function why(given: object): string {
  const property = given as AnyProperty
  const search = searchOf(erased(handover), [property])
  search.run()
  return search.counterexample(property.name, { modelFile: null }).why.join('\n')
}

const hasOneLeader = ({ nodes }: View): boolean => nodes.server.filter(({ leads }) => leads).length <= 1
const RESET = /server1 is down: it crashed @\d, which reset server1\.leads to its initial value\.\n.*isUp\('server1'\)/

test.each([
  ['an invariant', always<View>('p', hasOneLeader)],
  ['an invariant with its own explanation', always<View>('p', hasOneLeader, { explain: () => 'Two servers lead.' })],
  ['a finally', finallyHolds<View>('p', hasOneLeader)],
  ['a step property', everyStep<View>('p', (x, y) => x.nodes.server[0]!.leads || !y.nodes.server[0]!.leads)],
])('%s names the crash, the field that it reset, and isUp', (_, property) => {
  expect(why(property)).toMatch(RESET)
})

test('a liveness property names a node that stays down', () => {
  const text = why(eventually<View>('p', ({ nodes }) => nodes.server.every(({ term }) => term === 1)))
  expect(text).toMatch(/(server\d) is down: it crashed @\d\.\n.*isUp\('\1'\)/)
})

test('a property that throws on a field that was reset names it', () => {
  const property = always<View>(
    'p',
    ({ nodes: { server } }) => server[0]!.term === 0 || server[0]!.successor!.length > 0,
  )
  expect(why(property)).toContain('server1 is down: it crashed @2, which reset server1.successor to its initial value.')
})

test.each([
  [neverDecreases<View, 'server'>('server', 'resigned'), '{ volatile: true }'],
  [forEachNodeStep<View, 'server'>('server', (x, y) => x.resigned <= y.resigned), "event.type === 'crash'"],
])('a rule about one node names its own way to exempt crashes', (rule, advice) => {
  const text = why(everyStep<View>('p', rule))
  expect(text).toContain('server1 is down: it crashed @2, which reset server1.resigned')
  expect(text).toContain(advice)
})

test.each([
  ['tests isUp', always<View>('p', ({ nodes, isUp }) => isUp('server1') || nodes.server[0]!.term === 0)],
  ['does not read the node', always<View>('p', ({ nodes, isUp }) => isUp('server1') || !nodes.server[1]!.leads)],
  ['fails without a crash', always<View>('p', ({ nodes }) => nodes.server[0]!.leads)],
])('there is no advice if the property %s', (_, property) => {
  expect(why(property)).not.toContain('isUp')
})
