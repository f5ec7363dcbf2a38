/** Finds the CommonJS modules of a bundle, and gives their `module` the fields that it has in Node. The bundler's has only `exports`. */
import { readFileSync } from 'node:fs'
import { posix, resolve } from 'node:path'
import {
  type BlockStatement,
  type FunctionExpression,
  type Identifier,
  type Literal,
  type Node,
  type ObjectExpression,
  type Program,
  type Property,
  tokenizer,
} from 'acorn'
import type { Metafile } from 'esbuild'
import { type ModulePaths, packageFolderOf } from './module-paths.js'
import { moduleBodyOf } from './top-level-await.js'

/** What the text of a bundle does not say about one of its files. */
export interface ModuleFacts {
  /** Its path in the sandbox. */
  readonly filename: string
  /** The file that requires it first. As in Node, it is null for the main module, and absent for one that is imported. */
  readonly parent: string | null | undefined
  /** Set if any `"use strict"` in its bundled code comes from a tsconfig, which Node does not read. */
  readonly isSloppy: boolean
}

/** By file. */
export type BundleFacts = Readonly<Record<string, ModuleFacts>>

/** The parts of `var loader = __commonJS({ "file"(exports, module) { … } })`. */
export interface CommonJsModule {
  readonly file: string
  readonly loader: string
  readonly method: Node
  readonly body: BlockStatement
  /** Absent if the code does not use `module`. */
  readonly variable: string | undefined
}

function startsStrict(source: string): boolean {
  for (const { type, start, end } of tokenizer(source, { ecmaVersion: 'latest' })) {
    if (type.label !== 'string' && type.label !== ';') break
    if (source.slice(start + 1, end - 1) === 'use strict') return true
  }
  return false
}

export function bundleFactsOf(
  modules: Metafile['inputs'],
  { folder, entry, isMain }: { readonly folder: string; readonly entry: string; readonly isMain: boolean },
  paths: ModulePaths,
): BundleFacts {
  const facts: Record<string, ModuleFacts> = {}
  function visit(file: string, parent: ModuleFacts['parent']): void {
    if (Object.hasOwn(facts, file) || modules[file] === undefined) return
    const isOwnScript =
      modules[file].format !== 'esm' && /^[^<:]*\.c?js$/.test(file) && packageFolderOf(file) === undefined
    const isSloppy = isOwnScript && !startsStrict(readFileSync(resolve(folder, file), 'utf8'))
    facts[file] = { filename: paths.pathOf(file), parent, isSloppy }
    for (const { path, kind } of modules[file].imports) visit(path, kind === 'require-call' ? file : undefined)
  }
  visit(entry, isMain ? null : undefined)
  // The others are loaded by computed names.
  for (const file of Object.keys(modules)) if (!file.startsWith('<')) visit(file, entry)
  return facts
}

export const commonJsModulesOf = (program: Program): CommonJsModule[] =>
  moduleBodyOf(program).flatMap((statement) => {
    if (statement.type !== 'VariableDeclaration') return []
    const { id, init } = statement.declarations[0]!
    if (init?.type !== 'CallExpression' || (init.callee as Identifier).name !== '__commonJS') return []
    const method = (init.arguments[0] as ObjectExpression).properties[0] as Property
    const { params, body } = method.value as FunctionExpression
    const variable = (params[1] as Identifier | undefined)?.name
    return { file: String((method.key as Literal).value), loader: (id as Identifier).name, method, body, variable }
  })

function searchPathsOf(folder: string): string[] {
  const own = posix.basename(folder) === 'node_modules' ? [] : [posix.join(folder, 'node_modules')]
  return folder === '/' ? own : [...own, ...searchPathsOf(posix.dirname(folder))]
}

/** The members of an object literal. */
function fieldsText({ filename, parent }: ModuleFacts): string {
  const path = posix.dirname(filename)
  const data = {
    id: parent === null ? '.' : filename,
    path,
    filename,
    loaded: false,
    children: [],
    paths: searchPathsOf(path),
  }
  return `${JSON.stringify(data).slice(1, -1)},require`
}

/** The code to insert into `code`. Every node evaluates it, so a module that uses only `module.exports` gets none. */
export function moduleFieldInsertions(
  code: string,
  modules: readonly CommonJsModule[],
  facts: BundleFacts,
): { readonly offset: number; readonly text: string }[] {
  function parentText(file: ModuleFacts['parent']): string {
    if (typeof file !== 'string') return String(file)
    const loader = modules.find((each) => each.file === file)?.loader
    return `{${fieldsText(facts[file]!)},get exports(){return ${loader === undefined ? '{}' : `${loader}()`}}}`
  }
  return modules.flatMap(({ file, body, variable }) => {
    const own = facts[file]
    if (own === undefined || variable === undefined) return []
    if (
      !new RegExp(`((?<!typeof )\\b${variable}\\b|\\b${variable}(?=\\??\\.))(?!\\.exports\\b)`).test(
        code.slice(body.start, body.end),
      )
    )
      return []
    return [
      {
        offset: body.start + 1,
        text: `Object.assign(${variable},{${fieldsText(own)},parent:${parentText(own.parent)}});`,
      },
      // The code may have reassigned the variable.
      { offset: body.end - 1, text: `;Reflect.set(Object(${variable}),"loaded",true)` },
    ]
  })
}
