/** Every call can be refused, wherever it is made. */
import { expect, test } from 'vitest'
import type { AnyView } from '../../kernel/index.js'
import { fieldIn, observedValues, simulateSource } from '../test/simulation/inline-program.js'

const sourceWith = (body: string) => `export const db = () => ({ put() {} })
  export function app({ call, disk }) {
    const put = (n) => call('db', 'put', n).catch(({ code }) => { if (code === 'ECONNREFUSED') disk.refused = n })
    ${body}
  }`
const BOTH = 'return { run: () => Promise.all([put(1), put(2)]) }'
const RUN = { workload: [[{ f: 'run' }]] }

test.each([
  ['in a method', BOTH, RUN],
  ['in a method of a service', BOTH, { ...RUN, services: ['app', 'db'] }],
  ['in the first start', 'put(1); put(2)', {}],
  ['in the start of a service', 'put(1); put(2)', { services: ['app', 'db'] }],
  [
    'in a restart',
    'if (disk.started) { put(1); put(2) } else disk.started = true',
    { faults: { crash: 1, restart: 1, callFailure: 1 } },
  ],
])('each of two calls %s', (_, body, options) => {
  const scenario = { cluster: { app: 1, db: 1 }, services: ['db'], faults: { callFailure: 1 }, ...options }
  const refused = (view: AnyView) => fieldIn(view, 'app', 'disk').refused
  expect(observedValues(simulateSource(sourceWith(body), scenario), refused)).toEqual(['1', '2'])
})

test('the writes of a service around a call are atomic', () => {
  const source = sourceWith('return { run() { disk.a = 1; put(1); disk.b = 1; put(2); disk.c = 1 } }')
  const protocol = simulateSource(source, { cluster: { app: 1, db: 1 }, services: ['app', 'db'], ...RUN })
  expect(observedValues(protocol, (view) => Object.keys(fieldIn(view, 'app', 'disk')).length)).toEqual(['0', '3'])
})
