/** Reads the page's embedded data: JSON, which is gzipped and base64-encoded if it is large. */
import type { Report } from '../report/index.js'

/** Throws if the document has no data, which means that `faultline` did not write it. */
export async function payloadOf<Payload = Report>(page: Document): Promise<Payload> {
  const plain = page.getElementById('report')
  if (plain?.textContent) return JSON.parse(plain.textContent) as Payload
  const compressed = page.getElementById('report-gzip')
  if (!compressed?.textContent) throw new Error('Expected a page with data, got one without')
  return JSON.parse(await inflateBase64(compressed.textContent.trim())) as Payload
}

export async function inflateBase64(base64: string): Promise<string> {
  const bytes = Uint8Array.from(atob(base64), (character) => character.charCodeAt(0))
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'))
  return await new Response(stream).text()
}

/**
 * Returns the URL of a page that this one embeds. Open it in a new tab, because a blob lasts only as long as the
 * document that made it.
 */
export async function embeddedPageUrl(holder: Element): Promise<string> {
  return URL.createObjectURL(new Blob([await inflateBase64(holder.textContent ?? '')], { type: 'text/html' }))
}

/** Passes the page's data and its root element to `show`. An error replaces the content of the root. */
export async function startPage<Payload>(
  page: Document,
  show: (payload: Payload, root: HTMLElement) => void,
): Promise<void> {
  const root = page.getElementById('app')
  if (root === null) return
  try {
    show(await payloadOf<Payload>(page), root)
  } catch (error) {
    root.textContent = `This page cannot be shown: ${error instanceof Error ? error.message : String(error)}`
  }
}
