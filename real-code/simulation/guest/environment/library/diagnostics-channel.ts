/** `node:diagnostics_channel` for libraries that publish. Subscribing is refused, so no channel has subscribers. */
import type * as NodeChannels from 'node:diagnostics_channel'
import { addStandIns } from '../core.js'
import { hostModule } from './bridge.js'

type Traced = (...args: unknown[]) => unknown

const NAME = 'diagnostics_channel'
const host = hostModule<typeof NodeChannels>(NAME)
const TRACING_PROTOTYPE = Object.getPrototypeOf(host.tracingChannel('faultline'))
const trace = (action: Traced, _context: unknown, self: unknown, ...args: unknown[]) => action.apply(self, args)

function channel(name: string): object {
  const runStores = (context: unknown, action: Traced, self: unknown, ...args: unknown[]) =>
    trace(action, context, self, ...args)
  const members = { name, hasSubscribers: false, publish() {}, runStores }
  return addStandIns(members, host.Channel.prototype, `${NAME}.Channel.prototype`, NAME)
}

function tracingChannel(name: string): object {
  const events = ['start', 'end', 'asyncStart', 'asyncEnd', 'error']
  const members = {
    ...Object.fromEntries(events.map((event) => [event, channel(`tracing:${name}:${event}`)])),
    hasSubscribers: false,
    traceSync: trace,
    tracePromise: trace,
    traceCallback: (action: Traced, _position: number, context: unknown, self: unknown, ...args: unknown[]) =>
      trace(action, context, self, ...args),
  }
  return addStandIns(members, TRACING_PROTOTYPE, `${NAME}.TracingChannel`, NAME)
}

export const diagnosticsChannelModule = { channel, tracingChannel, hasSubscribers: () => false }
