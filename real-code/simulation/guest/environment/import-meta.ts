/** The `import.meta` of a bundled module. */
import type * as NodeUrl from 'node:url'
import { requireModule } from './modules.js'
import { refuseUse } from './refusals.js'
import { running } from './running.js'
import { captureFrames } from './stack.js'

/** Where a package's entry file lies is known only to the bundler. */
function resolve(specifier: string, base: string): string {
  const { URL } = requireModule('node:url') as typeof NodeUrl
  if (/^\.{0,2}\//.test(specifier) || URL.canParse(specifier)) return new URL(specifier, base).href
  const kind = running.host.classifyImport(specifier, captureFrames)
  if (kind === 'builtin') return `node:${specifier}`
  if (kind.startsWith('missing'))
    throw Object.assign(new Error(`Cannot find package '${specifier}'`), { code: 'ERR_MODULE_NOT_FOUND' })
  return refuseUse(`import.meta.resolve is not simulated for a package such as ${specifier}`)
}

export function importMetaOf(url: string, main: boolean): object {
  return running.scope.modules.getOrInsertComputed(`import.meta ${url} ${main}`, () => {
    const filename = decodeURIComponent(url.slice('file://'.length))
    const dirname = filename.slice(0, filename.lastIndexOf('/')) || '/'
    return { __proto__: null, dirname, filename, main, resolve: (id: unknown) => resolve(`${id}`, url), url }
  }) as object
}
