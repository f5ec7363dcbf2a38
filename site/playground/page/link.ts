/** The link that holds a model: `#model=<raw deflate in base64url>&options=<flags>&theme=<light or dark>`. */
import { compress, decompress, toBase64 } from '../compression.js'

export interface LinkedModel {
  readonly source: string
  readonly options: string
}

export const SOURCE_LENGTH_MAX = 200_000

const parametersOf = (hash: string): URLSearchParams => new URLSearchParams(hash.slice(1))

export const themeOf = (hash: string): string | undefined =>
  ['light', 'dark'].find((theme) => theme === parametersOf(hash).get('theme'))

/** Returns undefined if the link has no model. Throws if it is damaged or too long. */
export async function readLink(hash: string): Promise<LinkedModel | undefined> {
  const parameters = parametersOf(hash)
  const base64 = parameters.get('model')?.replaceAll('-', '+').replaceAll('_', '/')
  if (base64 === undefined) return undefined
  const source = await decompress(base64, 'deflate-raw', SOURCE_LENGTH_MAX)
  // The editor changes the line ends, which must not count as an edit.
  return { source: source.replace(/\r\n?/g, '\n'), options: parameters.get('options') ?? '' }
}

export async function writeLink({ source, options }: LinkedModel, theme?: string): Promise<string> {
  const base64 = toBase64(await compress(source, 'deflate-raw'))
  const model = base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')
  return `#${new URLSearchParams({ model, ...(options && { options }), ...(theme && { theme }) })}`
}
