/** The limits of an `http.Agent` on its sockets. A request holds one until its response has been read. */

export interface Agent {
  readonly options?: { readonly timeout?: number }
  readonly maxSockets?: number
  readonly maxTotalSockets?: number
}

interface Claim {
  readonly origin: string
  readonly start: () => void
  isGranted: boolean
}

/** Oldest first. */
const claimsByAgent = new WeakMap<Agent, Set<Claim>>()

function grant(agent: Agent, claims: ReadonlySet<Claim>): void {
  for (const claim of claims) {
    const granted = [...claims].filter(({ isGranted }) => isGranted)
    const isFull =
      granted.length >= (agent.maxTotalSockets || Infinity) ||
      granted.filter(({ origin }) => origin === claim.origin).length >= (agent.maxSockets || Infinity)
    if (claim.isGranted || isFull) continue
    claim.isGranted = true
    claim.start()
  }
}

/** Calls `start` once a socket is free, at once if possible. Returns the function that gives up the socket or the wait. */
export function claimSocket(agent: Agent, origin: string, start: () => void): () => void {
  const claims = claimsByAgent.get(agent) ?? new Set()
  const claim = { origin, start, isGranted: false }
  claimsByAgent.set(agent, claims.add(claim))
  grant(agent, claims)
  return () => {
    if (claims.delete(claim)) grant(agent, claims)
  }
}
