/** What `init --service` reads of a project: its manifest and the text of its sources. It runs none of them. */
import { readdirSync } from 'node:fs'
import { dirname, join, relative, sep } from 'node:path'
import { resolveLocal } from '../../../runner/compiler/index.js'
import { findInAncestors, readText, realPathOrSelf, statOf, UsageError } from '../../../runner/platform/index.js'

const SKIPPED_FOLDER = /^(\..*|node_modules|dist|build|coverage|public|static|tests?|__tests__|e2e|faultline-traces)$/
const SOURCE = /(?<!\.(d|test|spec|e2e-spec|check))\.[cm]?[jt]s$/
const IMPORT = /\b(?:from|import|require)\s*\(?\s*['"]([^'"]+)['"]/g
/** A project with more files has something else below it. */
const FILES_MAX = 5_000

/** A commented-out line would show a variable or a migration that the service does not have. */
const withoutComments = (text: string): string => text.replace(/^\s*(\/\/.*|\/\*[\s\S]*?\*\/)/gm, '')

export class ServiceProject {
  /** The folder of the nearest package.json, or else of the entry file. */
  readonly root: string
  readonly dependencies: readonly string[]
  /** Relative to `root`, with forward slashes. Leaves out tests, build output and nested packages. */
  readonly files: string[] = []
  /** The text of each source among `files`, and of each that the entry file imports. */
  readonly sources = new Map<string, string>()
  /** The text of the sources that the entry file imports, directly or not. */
  readonly importedText: string

  constructor(entry: string) {
    const manifest = findInAncestors(dirname(entry), 'package.json')
    this.root = dirname(manifest ?? entry)
    try {
      const { dependencies, devDependencies } = manifest
        ? JSON.parse(readText(manifest))
        : ({} as Record<string, object>)
      this.dependencies = Object.keys({ ...dependencies, ...devDependencies })
    } catch (error) {
      throw new UsageError(`cannot read ${manifest}: ${(error as Error).message} (nothing was written)`)
    }
    this.addFiles('')
    for (const file of this.files.filter((name) => SOURCE.test(name))) this.addSource(file)
    this.importedText = this.importsOf(realPathOrSelf(entry)).join('\n')
  }

  has(...packages: readonly string[]): boolean {
    return packages.some((name) => this.dependencies.includes(name))
  }

  /** Also finds hidden files. */
  read(file: string): string | undefined {
    return statOf(join(this.root, file))?.isFile() ? readText(join(this.root, file)) : undefined
  }

  private addFiles(folder: string): void {
    const entries = readdirSync(join(this.root, folder), { withFileTypes: true })
    if (folder !== '' && entries.some(({ name }) => name === 'package.json')) return
    for (const entry of entries.sort((a, b) => (a.name < b.name ? -1 : 1))) {
      if (this.files.length >= FILES_MAX) return
      if (entry.isFile()) this.files.push(folder + entry.name)
      else if (entry.isDirectory() && !SKIPPED_FOLDER.test(entry.name)) this.addFiles(`${folder}${entry.name}/`)
    }
  }

  private addSource(file: string): string {
    if (!this.sources.has(file)) this.sources.set(file, withoutComments(this.read(file) ?? ''))
    return this.sources.get(file)!
  }

  private importsOf(entry: string): string[] {
    const files = new Set([entry])
    const texts: string[] = []
    for (const file of files) {
      const text = this.addSource(relative(realPathOrSelf(this.root), file).replaceAll(sep, '/'))
      texts.push(text)
      for (const [, specifier] of text.matchAll(IMPORT)) {
        const found = resolveLocal(specifier!, file)
        if (found !== undefined && SOURCE.test(found) && !found.includes('node_modules')) files.add(found)
      }
    }
    return texts
  }
}
