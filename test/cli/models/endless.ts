/** Models that hang, each in a different place, and models that exhaust the memory. */
import { always, sometimes, suite } from 'faultline'
import { isInDirectRun, isRepeatedCall } from './direct-run.js'
import { a, B, next, pingWith, protocol, role, shared } from './ping.js'

function forEver(): never {
  console.error('this takes for ever')
  for (;;);
}
const holds = [always('holds', () => true)]

/** Hangs without using the CPU. */
function waitForEver(): never {
  for (;;) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)
}

export const handler = suite(pingWith('handler', waitForEver), holds)

let hasSignalled = false
/** Signals on its first evaluation. Only the run limit ends its check. */
export const telling = suite(pingWith('telling'), [
  always('fewer than two pings arrive', ({ nodes }) => nodes.b[0]!.pings < 2),
  sometimes('three pings arrive', ({ nodes }) => nodes.b[0]!.pings === 3),
  always('fewer than nine pings arrive', ({ nodes }) => {
    // The run that gets here decides the other properties, and Ctrl-C keeps the runs that have begun.
    if (!hasSignalled && nodes.b[0]!.pings === 3 && !isInDirectRun()) {
      console.error('under way')
      hasSignalled = true
    }
    return nodes.b[0]!.pings < 9
  }),
])

export const property = suite(pingWith('property'), [always('holds', forEver)])

export const cluster = suite(
  protocol({ ...shared, name: 'cluster', roles: { a, b: role({ init: () => B() }) }, cluster: forEver }),
  [always('holds', () => true)],
)

let isFound = false
/** Hangs on any evaluation after the first violation, so sampling finishes but shrinking does not. */
export const shrinking = suite(pingWith('shrinking'), [
  always('fewer than three pings arrive', ({ nodes, inFlight }) => {
    if (isRepeatedCall()) return true
    if (isFound) forEver()
    const isViolated = nodes.b[0]!.pings === 3 && inFlight.length >= 0
    isFound = isViolated && !isInDirectRun()
    return !isViolated
  }),
])

const hoard: number[][] = []
export const hoarding = suite(
  pingWith('hoarding', () => {
    for (;;) hoard.push(new Array<number>(10_000).fill(hoard.length))
  }),
  holds,
)

let isCaught = false
/** Like `shrinking`, but exhausts the memory instead of hanging. */
export const hoardingLater = suite(pingWith('hoarding-later'), [
  always('fewer than three pings arrive', ({ nodes, inFlight }) => {
    if (isRepeatedCall()) return true
    while (isCaught) hoard.push(new Array<number>(10_000).fill(hoard.length))
    const isViolated = nodes.b[0]!.pings === 3 && inFlight.length >= 0
    isCaught = isViolated && !isInDirectRun()
    return !isViolated
  }),
])

export const leaving = suite(
  pingWith('leaving', (state) => {
    process.exit(0)
    return next(state)
  }),
  holds,
)
