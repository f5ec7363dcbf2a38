/** `node:stream/consumers`. Node's own needs `Blob`. */

type Source = AsyncIterable<string | Uint8Array>

async function buffer(source: Source): Promise<Buffer> {
  const chunks: Uint8Array[] = []
  for await (const chunk of source) chunks.push(typeof chunk === 'string' ? Buffer.from(chunk) : chunk)
  return Buffer.concat(chunks)
}

async function text(source: Source): Promise<string> {
  const decoder = new TextDecoder()
  let result = ''
  for await (const chunk of source)
    result += typeof chunk === 'string' ? chunk : decoder.decode(chunk, { stream: true })
  return result + decoder.decode()
}

export const streamConsumersModule = {
  arrayBuffer: async (source: Source): Promise<ArrayBuffer> => new Uint8Array(await buffer(source)).buffer,
  buffer,
  bytes: async (source: Source): Promise<Uint8Array> => new Uint8Array(await buffer(source)),
  json: async (source: Source): Promise<unknown> => JSON.parse(await text(source)),
  text,
}
