/** The assumptions about real servers that ordinary use brings with it, and so say nothing about a particular program. */
import type { ModelWarning } from '../../../kernel/guards/index.js'
import { PROGRAM_FACTS } from '../../../kernel/vocabulary/streams/index.js'
import { ASSUMPTIONS } from './postgres/assumptions.js'

export const REDIS_NEVER_FAILS = 'is one server that never fails, evicts a key or loses a write'
export const REDIS_SCRIPT_DRAWS =
  'gives Lua scripts numbers from math.random; a proof covers one stream of them, and a few others are sampled'

const TOPICS: ReadonlyMap<string, string> = new Map([
  [ASSUMPTIONS.always, 'atomic SQL statements'],
  [ASSUMPTIONS.clock, 'the SQL clock'],
  [ASSUMPTIONS.tie, 'the SQL clock'],
  [ASSUMPTIONS.timedWatch, 'the SQL clock'],
  [ASSUMPTIONS.timeout, 'SQL timeouts'],
  [ASSUMPTIONS.random, 'random values'],
  [REDIS_NEVER_FAILS, 'a reliable Redis'],
])

export function topicOf(assumption: string): Pick<ModelWarning, 'topic'> {
  const topic = TOPICS.get(assumption)
  return topic === undefined ? {} : { topic }
}

/** Returns the one of the `PROGRAM_FACTS` that the assumption implies, if any. */
export function factOf(assumption: string, hasClock: boolean): string | undefined {
  if (assumption === ASSUMPTIONS.random || assumption === REDIS_SCRIPT_DRAWS) return PROGRAM_FACTS.draws
  return assumption === ASSUMPTIONS.clock && !hasClock ? PROGRAM_FACTS.readsStillClock : undefined
}
