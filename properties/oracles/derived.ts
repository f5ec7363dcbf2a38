/** Caches a pure function by the identity of its argument. Parts of states are interned, so equal ones share a result. */
export function derived<From extends object, To>(compute: (from: From) => To): (from: From) => To {
  const known = new WeakMap<From, To>()
  return (from) => {
    if (!known.has(from)) known.set(from, compute(from))
    return known.get(from) as To
  }
}
