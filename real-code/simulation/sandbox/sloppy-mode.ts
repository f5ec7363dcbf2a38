/**
 * Lets each CommonJS module keep its own mode. The ES modules of a bundle lie at its top level, which must therefore be strict,
 * and no function inside strict code can be sloppy. So the bundle becomes a strict function, and the sloppy modules move behind it.
 */
import type { SourceMapMappings } from '@jridgewell/sourcemap-codec'
import { type BlockStatement, type Options, type Program, parse } from 'acorn'
import { firstIndexWhere } from '../../../kernel/base/index.js'
import type { BundleFacts, CommonJsModule } from './commonjs-modules.js'
import { moduleBodyOf } from './top-level-await.js'

export const STRICT_BANNER = "'use strict';"
/** A CommonJS module can refer only to these of the top-level variables: the bundler's helpers, and its handles of other modules. */
const LINKING_VARIABLE = /^(__|require_|init_|glob(Require|Import))|_exports\d*$/

/** Also accepts the syntax that only sloppy code may have. */
export const parseBundle = (code: string, options: Partial<Options>): Program =>
  parse(code.replace(STRICT_BANNER, '0;'.padEnd(STRICT_BANNER.length)), {
    ...options,
    ecmaVersion: 'latest',
    sourceType: 'commonjs',
  })

export const hasStrictDirective = ({ body }: BlockStatement): boolean =>
  body.some((statement) => statement.type === 'ExpressionStatement' && statement.directive === 'use strict')

export const isSloppyModule = ({ file, body }: CommonJsModule, facts: BundleFacts): boolean =>
  !file.endsWith('.json') && (facts[file]?.isSloppy === true || !hasStrictDirective(body))

interface MappedCode {
  readonly code: string
  readonly mappings: SourceMapMappings
  /** See `moduleStartsOf`. */
  readonly moduleStarts: readonly (readonly [line: number, file: string])[]
}

/**
 * `program` and `lineStarts` describe the code before its instrumentation, which has the same lines. The rest
 * of the result is strict, even where a countdown has displaced the banner.
 */
export function moveSloppyModules(
  bundle: MappedCode,
  sloppy: readonly CommonJsModule[],
  program: Program,
  lineStarts: readonly number[],
): MappedCode {
  if (sloppy.length === 0) return { ...bundle, code: STRICT_BANNER + bundle.code }
  const lineAt = (offset: number): number => firstIndexWhere(lineStarts.length, (i) => lineStarts[i]! > offset) - 1
  const lines = bundle.code.split('\n')
  const mappings = lines.map((_, i) => bundle.mappings[i] ?? [])
  const moduleStarts = [...bundle.moduleStarts]
  const append = (text: string, segments: SourceMapMappings[number] = []): void => {
    lines.push(text)
    mappings.push(segments)
  }

  const shared: string[] = []
  for (const statement of moduleBodyOf(program)) {
    if (statement.type !== 'VariableDeclaration' || statement.kind !== 'var' || statement.declarations.length > 1)
      continue
    const [{ id }, line] = [statement.declarations[0]!, lineAt(statement.start)]
    if (id.type !== 'Identifier' || !LINKING_VARIABLE.test(id.name) || lineStarts[line] !== statement.start) continue
    shared.push(id.name)
    lines[line] = lines[line]!.replace('var', '   ')
  }
  lines[0] = `var ${shared.join(',')};(()=>{${STRICT_BANNER}${lines[0]}`
  append('})();')

  for (const [i, { file, method }] of sloppy.entries()) {
    const [first, last] = [lineAt(method.start), lineAt(method.end)]
    append(`function __sloppy${i}(){return{`)
    moduleStarts.push([lines.length, file])
    for (let line = first; line <= last; line++) {
      append(lines[line]!, mappings[line])
      lines[line] = line === first ? `...__sloppy${i}()` : ''
      mappings[line] = []
    }
    append('}}')
  }
  return { code: lines.join('\n'), mappings, moduleStarts }
}
