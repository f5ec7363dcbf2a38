/**
 * The paths of modules in the sandbox, none of which depends on this machine. Packages lie under `/node_modules`, and the
 * user's project under `PROJECT_MOUNT`.
 */
import { existsSync } from 'node:fs'
import { dirname, join, posix, relative, resolve, sep } from 'node:path'
import { IMPORT_META_GLOBAL, PROJECT_MOUNT } from '../guest/environment/boundary.js'
import { type Aliases, fsAliasOf } from './aliases.js'

/** The bundler writes these in place of a module's location, and may join them to other text. `locateModules` replaces them. */
export const LOCATION_MARKERS = {
  'import.meta': '__faultline_meta__',
  'import.meta.url': '"__faultline_url__"',
  'import.meta.filename': '"__faultline_filename__"',
  'import.meta.dirname': '"__faultline_dirname__"',
  __filename: '"__faultline_filename__"',
  __dirname: '"__faultline_dirname__"',
}

/** The path of every module if `fs` is replaced. A fake file system holds its files under this fixed folder. */
const FLAT_PATH = '/program.js'
/** pnpm and similar tools keep each package in a folder such as `node_modules/.pnpm/pg@8.0.0/node_modules/pg`. */
const STORE_PREFIX = /^\/node_modules\/\.[^/]+\/[^/]+(?=\/node_modules\/)/

export const packageFolderOf = (file: string): string | undefined => /.*node_modules\/(@[^/]+\/)?[^/]+/.exec(file)?.[0]

export const packageOf = (file: string): string | undefined => /.*node_modules\/((@[^/]+\/)?[^/]+)/.exec(file)?.[1]

const isWithin = (folder: string, path: string): boolean => `${path}/`.startsWith(`${folder}/`)

function nearestPackageFolder(folder: string): string | undefined {
  if (existsSync(join(folder, 'package.json'))) return folder
  return dirname(folder) === folder ? undefined : nearestPackageFolder(dirname(folder))
}

export class ModulePaths {
  /** The real folder of the nearest `package.json`, or else of the program. */
  readonly project: string
  /** The path in the sandbox of each bundled package, by its folder. */
  private readonly mounts = new Map<string, string>()
  private readonly isFlat: boolean

  /** `files` are the bundled modules, relative to `folder`. */
  constructor(
    private readonly folder: string,
    private readonly files: readonly string[],
    alias: Aliases,
  ) {
    this.project = nearestPackageFolder(folder) ?? folder
    this.isFlat = fsAliasOf(alias) !== undefined
    const taken = new Set<string>()
    for (const each of new Set(files.flatMap((file) => packageFolderOf(file) ?? []))) {
      const usual = `/${each.slice(each.indexOf('node_modules/'))}`.replace(STORE_PREFIX, '')
      this.mounts.set(each, taken.has(usual) ? `/${this.mounts.size}${usual}` : usual)
      taken.add(usual)
    }
  }

  /** `file` is relative to the folder of the program. */
  pathOf(file: string): string {
    if (this.isFlat) return FLAT_PATH
    const owner = packageFolderOf(file)
    if (owner !== undefined) return this.mounts.get(owner) + file.slice(owner.length)
    return posix.resolve(PROJECT_MOUNT, relative(this.project, resolve(this.folder, file)).replaceAll(sep, '/'))
  }

  /** The real path for a normalised path in a bundled package. */
  inPackage(path: string): string | undefined {
    const mount = [...this.mounts].find(([, point]) => isWithin(point, path))
    return mount && join(resolve(this.folder, mount[0]), path.slice(mount[1].length))
  }

  /** The real path for a normalised path that starts from the location of one of the user's modules. */
  inProject(path: string): string | undefined {
    return isWithin('/_', path) ? resolve(this.project, posix.relative(PROJECT_MOUNT, path)) : undefined
  }

  /** The bundler starts each module with a comment that names its file. Line numbers do not change. */
  locateModules(code: string, mainFile: string | undefined): string {
    const known = new Set(this.files)
    let [path, isMain] = [FLAT_PATH, false]
    const url = () => escapeInLiteral(`file://${encodeURI(path).replace(/[#?]/g, encodeURIComponent)}`)
    const marked = code.replace(COMMONJS_MODULE, withModuleLocation)
    return marked.replace(
      /^\/\/ (.+)$|__faultline_(meta|url|filename|dirname)__/gm,
      (text, file?: string, kind?: string) => {
        if (kind === 'meta') return `${IMPORT_META_GLOBAL}("${url()}",${isMain})`
        if (kind === 'url') return url()
        if (kind !== undefined) return escapeInLiteral(kind === 'dirname' ? posix.dirname(path) : path)
        if (known.has(file!)) [path, isMain] = [this.pathOf(file!), file === mainFile]
        return text
      },
    )
  }
}

/** The head of the function in which the bundler wraps a CommonJS module, its name for `module`, and its body. */
const COMMONJS_MODULE = /^( {2}".+"\(\w+, (\w+)\) \{(?:\n +"use strict";)?)$([\s\S]*?^\}\);$)/gm

/** `commonjs-modules.ts` adds all fields. These two are also part of the digest that stored checkpoints hold. */
function withModuleLocation(text: string, head: string, name: string, body: string): string {
  if (!new RegExp(`\\b${name}\\.(filename|path)\\b`).test(body)) return text
  return `${head} ${name}.filename = ${LOCATION_MARKERS.__filename}; ${name}.path = ${LOCATION_MARKERS.__dirname};${body}`
}

const escapeInLiteral = (text: string): string => text.replace(/[\\'"`$]/g, '\\$&')

/** The first line of each module in the bundle, one-based, with its file. */
export function moduleStartsOf(code: string, files: readonly string[]): [line: number, file: string][] {
  const known = new Set(files)
  return code
    .split('\n')
    .flatMap((text, i) => (text.startsWith('// ') && known.has(text.slice(3)) ? [[i + 1, text.slice(3)]] : []))
}
