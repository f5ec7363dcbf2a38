/** Loads the parts of the image on demand. The build makes this the only other file that a launcher loads. */
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { pathToFileURL } from 'node:url'
import { CodeCache } from './code-cache.js'
import type { BuiltModule, Image } from './index.js'

/** The content of `index.json`. */
interface ImageIndex extends Pick<Image, 'digest' | 'publicNames'> {
  /** The part of each entry point. */
  readonly entries: Readonly<Record<string, string>>
}

/** Opens the image in `folder` for this thread, which runs `program`. */
export function loadImage(folder: URL, program: string): Image {
  const indexUrl = new URL('index.json', folder)
  const { digest, entries, publicNames } = JSON.parse(readFileSync(indexUrl, 'utf8')) as ImageIndex
  const cache = new CodeCache(program)
  const modules = new Map<string, BuiltModule>()
  const requirePackage = createRequire(indexUrl)
  const resolve = (specifier: string): string => pathToFileURL(requirePackage.resolve(specifier)).href
  const isPart = (specifier: string): boolean => specifier.startsWith('./')

  function evaluatePart(specifier: string): BuiltModule {
    const url = new URL(specifier, folder)
    const evaluate = cache.compile(url).runInThisContext()
    return evaluate(requireModule, importModule, { url: url.href, resolve }, image) ?? {}
  }

  const requireModule = (specifier: string): BuiltModule =>
    modules.getOrInsertComputed(specifier, isPart(specifier) ? evaluatePart : requirePackage)

  async function importModule(specifier: string): Promise<unknown> {
    if (!isPart(specifier)) return import(specifier)
    // As `import()` does, it lets the importer finish first, which may be a part that this one needs.
    await undefined
    return requireModule(specifier)
  }

  const image: Image = {
    digest,
    publicNames,
    load: (path) => requireModule(`./${entries[path]}`),
    noteActivity: (activity) => cache.noteActivity(activity),
    saveCode: () => cache.save(),
  }
  return image
}
