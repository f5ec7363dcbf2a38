/** What the programs that compare HTTP with Node's own have in common. */
import { once } from 'node:events'
import http from 'node:http'

export const pause = () => new Promise((resolve) => setTimeout(resolve, 10))

export function gate() {
  let open
  const opened = new Promise((resolve) => {
    open = resolve
  })
  return { open, opened }
}

/** The value of an action, or the parts of its error that programs test. */
export async function outcomeOf(action) {
  try {
    return await action()
  } catch ({ name, code, cause }) {
    return { name, code: typeof code === 'string' ? code : null, cause: cause?.code ?? null }
  }
}

/** Returns what the client and the server saw. Each gets the server's list of observations. */
export async function withServer(handle, use, options = {}) {
  const seen = []
  const server = http.createServer(options, (req, res) => handle(req, res, seen)).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const result = await outcomeOf(() => use(`http://127.0.0.1:${server.address().port}`, seen, server))
  server.closeAllConnections()
  await new Promise((resolve) => server.close(resolve))
  return { result: result ?? null, seen: [...seen] }
}
