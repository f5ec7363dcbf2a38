/** The little that these services need of a web framework. Express or Fastify would run just as well. */
import { createServer } from 'node:http'
import { json } from 'node:stream/consumers'

type Handler<Body> = (body: Body) => Promise<readonly [status: number, reply: object]>

export function serve<Body>(port: number, routes: Readonly<Record<string, Handler<Body>>>): void {
  createServer(async (request, response) => {
    const handle: Handler<Body> = routes[`${request.method} ${request.url}`] ?? (async () => [404, {}])
    const [status, reply] = await handle((await json(request)) as Body).catch((error: unknown) => {
      console.error(error)
      return [500, { error: 'internal' }] as const
    })
    response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(reply))
  }).listen(port)
}
