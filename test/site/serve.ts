/** Builds the site, and serves it on loopback as a plain static server would. */
import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { readFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { extname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { PACKAGE } from '../../runner/platform/index.js'

const SITE = fileURLToPath(new URL('site/', PACKAGE))

const CONTENT_TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html',
  '.css': 'text/css',
  '.js': 'text/javascript',
  '.mjs': 'text/javascript',
  '.json': 'application/json',
  '.wasm': 'application/wasm',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
  '.txt': 'text/plain',
  '.woff2': 'font/woff2',
}

let built: Promise<string> | undefined

/** Returns the path of site/dist. The build does nothing if that is up to date, and waits for another that is running. */
export function builtSite(): Promise<string> {
  // Vitest sets NODE_ENV to `test`, which would select the development build of Vue.
  const env = { ...process.env, NODE_ENV: 'production' }
  built ??= promisify(execFile)(process.execPath, [join(SITE, 'build.mjs')], { env }).then(() => join(SITE, 'dist'))
  return built
}

export interface ServedSite {
  /** The address of the home page, which ends with a slash. */
  readonly url: string
  /** The path of every request so far, including the base path. */
  readonly requests: string[]
  close(): Promise<void>
}

/** Serves the site under `base`, a path that starts and ends with a slash. */
export async function serveSite(base: string): Promise<ServedSite> {
  const dist = await builtSite()
  const requests: string[] = []
  const server = createServer(async (request, response) => {
    const path = decodeURI(new URL(request.url!, 'http://127.0.0.1').pathname)
    requests.push(path)
    const file = join(dist, path.slice(base.length), path.endsWith('/') ? 'index.html' : '')
    const content = path.startsWith(base) ? await readFile(file).catch(() => undefined) : undefined
    if (content === undefined) response.writeHead(404).end()
    else
      response
        .writeHead(200, { 'content-type': CONTENT_TYPES[extname(file)] ?? 'application/octet-stream' })
        .end(content)
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}${encodeURI(base)}`,
    requests,
    async close() {
      server.close().closeAllConnections()
      await once(server, 'close')
    },
  }
}
