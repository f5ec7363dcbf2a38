/** Describes the replies of a node to HTTP requests, so that a route that never succeeds can be found. */
import type { WireHttpReply } from '../../wire.js'
import type { HttpRequestLine } from '../environment/http-message.js'

/** Every step keeps its output, and the body of a failure is short. */
const TEXT_LENGTH_MAX = 2_000

/** An entry of `routes` in Hono. One with the method `ALL` or a wildcard may be middleware, and is not matched. */
interface ListedRoute {
  readonly method?: unknown
  readonly path?: unknown
}

function matches(pattern: string, path: string): boolean {
  const [expected, actual] = [pattern.split('/'), path.split('/')]
  return (
    actual.length <= expected.length &&
    expected.every((part, i) => (actual[i] === undefined ? part.endsWith('?') : part === actual[i] || part[0] === ':'))
  )
}

function listedPattern(router: object, method: string, path: string): string | undefined {
  const { routes } = router as { routes?: unknown }
  if (!Array.isArray(routes)) return undefined
  const patterns = (routes as (ListedRoute | undefined)[]).flatMap((route) =>
    typeof route?.path === 'string' && route.method === method ? route.path : [],
  )
  return patterns.includes(path) ? path : patterns.find((pattern) => matches(pattern, path))
}

/** `router` is the object whose method `fetch` got the request, or the pattern of the route. */
export function httpReplyOf(
  { method, url }: HttpRequestLine,
  status: number | undefined,
  text: string,
  router: object | string | undefined,
): WireHttpReply {
  const path = url.replace(/^\w+:\/\/[^/]*|[?#].*/g, '')
  const pattern = typeof router === 'object' ? listedPattern(router, method, path) : router
  return { method, path, pattern, status, text: text.slice(0, TEXT_LENGTH_MAX) }
}
