/** Caches for predicates, which are called in every state, although a step changes few of its parts. Callers must not change a result. */
import type { History } from '../../checkers/history/index.js'

/** Caches a pure function by the identity of its argument. Parts of states are interned, so equal ones share a result. */
export function derived<From extends object, To>(compute: (from: From) => To): (from: From) => To {
  const known = new WeakMap<From, To>()
  return (from) => {
    if (!known.has(from)) known.set(from, compute(from))
    return known.get(from) as To
  }
}

const NO_EVENT = {}

/**
 * The same for a function of the history. Each read of `view.history` gives a new array, so this compares the events. It remembers
 * one history for each last event.
 */
export function derivedFromHistory<To>(compute: (history: History) => To): (history: History) => To {
  const known = new WeakMap<object, { readonly events: History; readonly result: To }>()
  return (history) => {
    const events = [...history]
    const last = events.at(-1) ?? NO_EVENT
    const earlier = known.get(last)
    if (earlier !== undefined && haveSameEvents(earlier.events, events)) return earlier.result
    const result = compute(history)
    known.set(last, { events, result })
    return result
  }
}

function haveSameEvents(a: History, b: History): boolean {
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false
  return a.length === b.length
}
