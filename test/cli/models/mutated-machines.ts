/** Machines for the tests of `mutate`, each with a weak suite and a stronger one. */
import { always, assert, sometimes } from 'faultline'
import { choose, each, oneOf, subsetOf, variables } from 'faultline/machine'
import { leadsTo, machineSuite } from 'faultline/properties'

const IDS = [1, 2]

const relayWords = variables((_: { crashes: number }) => ({
  topic: subsetOf(IDS),
  marked: subsetOf(IDS),
  crashed: oneOf(0, 1),
}))

/** The relay publishes each row and then marks it. The other order loses a row only in a crash. */
const relayWith = (name: string, crashes: number) =>
  relayWords.machine({
    name,
    configs: { default: { crashes } },
    init: () => ({ topic: [], marked: [], crashed: 0 }),
    processes: ({ crashes }) => ({
      relay: relayWords.sequence({
        locals: { row: 0 },
        faults: { Crash: ({ crashed }) => crashed < crashes && { crashed: 1 } },
        steps: {
          Poll: ({ marked, topic }) => {
            const row = IDS.find((id) => !marked.has(id))
            return row !== undefined && { row, topic, goto: 'Publish' }
          },
          Publish: ({ topic, row }) => ({ topic: topic.add(row) }),
          Mark: ({ marked, row }) => ({ marked: marked.add(row), goto: 'start' }),
        },
      }),
    }),
  })

const relaySuite = (name: string, crashes: number) =>
  machineSuite(relayWith(name, crashes), [
    leadsTo(
      'every row is published',
      () => true,
      ({ topic }) => topic.size === IDS.length,
    ),
  ])

export const steadyRelay = relaySuite('steady-relay', 0)
export const crashingRelay = relaySuite('crashing-relay', 1)

const doorWords = variables((_: object) => ({
  has: each(['key', 'code'], oneOf(false, true)),
  isUnlocked: oneOf(false, true),
  isOpen: oneOf(false, true),
}))

const door = doorWords.machine({
  name: 'door',
  configs: { default: {} },
  init: () => ({ has: false, isUnlocked: false, isOpen: false }),
  actions: () => ({
    Find: ({ has }) => ({ has: has.set(choose('item', has.keys), true) }),
    Unlock: ({ has }) => has.get('key') && { isUnlocked: true },
    Open: ({ isUnlocked }) => isUnlocked && { isOpen: true },
    Force: ({ isOpen, isUnlocked }) => isOpen && !isUnlocked && { isOpen: false, isUnlocked: true },
  }),
})

export const weakDoor = machineSuite(door, [
  sometimes('the door opens', ({ isOpen }) => isOpen),
  always('only an unlocked door is open', ({ isOpen, isUnlocked }) => !isOpen || isUnlocked),
])

export const strongDoor = machineSuite(
  door,
  [
    sometimes('the door opens', ({ isOpen }) => isOpen),
    always('only an unlocked door is open', ({ isOpen, isUnlocked }) => !isOpen || isUnlocked),
    always('unlocking takes the key', ({ has, isUnlocked }) => !isUnlocked || has.get('key')),
  ],
  { accepted: [{ mutants: ['Force: never called'], because: 'nobody gets in without unlocking' }] },
)

export const failingDoor = machineSuite(door, [always('the door stays shut', ({ isOpen }) => !isOpen)])

const jobWords = variables((_: object) => ({ isReady: oneOf(false, true), copied: subsetOf(IDS) }))

/** Only an assertion says that the copy must wait. */
export const assertedJob = machineSuite(
  jobWords.machine({
    name: 'job',
    configs: { default: {} },
    init: () => ({ isReady: false, copied: [] }),
    actions: () => ({ Prepare: () => ({ isReady: true }) }),
    processes: () => ({
      job: jobWords.sequence({
        steps: {
          Wait: ({ isReady }) => isReady && {},
          Rows: IDS.map((id) => ({
            Copy: ({ copied, isReady }) => {
              assert(isReady, 'the source is ready')
              return { copied: copied.add(id) }
            },
          })),
        },
      }),
    }),
  }),
  [sometimes('all rows are copied', ({ copied }) => copied.size === IDS.length)],
)
