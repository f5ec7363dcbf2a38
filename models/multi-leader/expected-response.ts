/** The response that a leader owes a client, given the values that it holds. */
import type { Map, Set } from 'immutable'
import type { LocalResponse } from '../shared/responses.js'
import type { Config, Request } from './configs.js'
import type { Revision } from './conflicts.js'

export function expectedLeaderResponse(
  conflicts: Config['conflicts'],
  request: Request,
  { rows }: { readonly rows: Map<string, Set<Revision>> },
): LocalResponse {
  if (request.f !== 'read') return { type: 'ok', value: request.value }
  const held = Array.from(rows.get(request.key ?? 'cart') ?? [], ({ value }) => value).sort()
  const [only = null, ...others] = held
  return { type: 'ok', value: others.length === 0 && conflicts !== 'union' ? only : held }
}
