/** Resolves the relative imports of a model's source, without a loader. */
import { isToolSource, toPath } from '../location.js'
import { loadSource, readSourceText, type SourceFile } from './file.js'
import { type SyntaxNode, stringOf } from './tree.js'

const escapePath = (path: string): string => path.replace(/[%#?]/g, encodeURIComponent)

export const resolvePath = (from: string, relative: string): string =>
  toPath(new URL(escapePath(relative), `file://${escapePath(from)}`).href)

/** Returns the readable file that an import of `path` stands for, if there is one. */
export function findModuleFile(path: string): string | undefined {
  const candidates = ['', '.ts', '.tsx', '.js', '/index.ts', '/index.js'].map((suffix) => path + suffix)
  return [path.replace(/\.([cm]?)js(x?)$/, '.$1ts$2'), ...candidates].find((each) => readSourceText(each))
}

const imported = new WeakMap<SyntaxNode, SourceFile | null>()

/** Returns the user's file that an `import` or `export … from` in `importer` names by a relative path. */
export function importedSourceOf(importer: SourceFile, declaration: SyntaxNode): SourceFile | undefined {
  const load = (): SourceFile | null => {
    const specifier = stringOf(declaration.source)
    const path = specifier?.startsWith('.') ? resolvePath(importer.file, specifier) : undefined
    const file = path === undefined || isToolSource(path) ? undefined : findModuleFile(path)
    return file === undefined ? null : loadSource(file)
  }
  return imported.getOrInsertComputed(declaration, load) ?? undefined
}

/** Returns the files, and all that they import or export from by relative paths. */
export function withImportedFiles(roots: readonly SourceFile[]): Set<SourceFile> {
  const files = new Set(roots)
  for (const file of files)
    for (const statement of file.nodes[0]?.childNodes ?? []) {
      const other = statement.source && importedSourceOf(file, statement)
      if (other) files.add(other)
    }
  return files
}

export interface Export {
  readonly source: SourceFile
  /** The identifier or the expression that is exported. */
  readonly node: SyntaxNode
}

/** Follows re-exports. `seen` holds those that are being followed, because they may be circular. */
export function findExport(source: SourceFile, name: string, seen = new Set<SyntaxNode>()): Export | undefined {
  for (const statement of source.nodes[0]?.childNodes ?? []) {
    if (!statement.type.startsWith('Export') || seen.has(statement)) continue
    const node = exportedBy(statement, name)
    const isStar = statement.type === 'ExportAllDeclaration' && !statement.exported
    if (node === undefined && !isStar) continue
    if (!statement.source) return { source, node: node! }
    const other = importedSourceOf(source, statement)
    const found = other && findExport(other, node?.name ?? name, seen.add(statement))
    if (found !== undefined) return found
  }
  return undefined
}

function exportedBy(statement: SyntaxNode, name: string): SyntaxNode | undefined {
  const { declaration, specifiers = [] } = statement as { declaration?: SyntaxNode; specifiers?: SyntaxNode[] }
  if (statement.type === 'ExportDefaultDeclaration') return name === 'default' ? declaration : undefined
  const declared = declaration?.type === 'VariableDeclaration' ? declaration.childNodes : [declaration]
  const specifier = specifiers.find(({ exported }) => (exported as SyntaxNode).name === name)
  return (specifier?.local as SyntaxNode | undefined) ?? declared.find((each) => each?.id?.name === name)?.id
}

const RELATIVE_IMPORT = /(?:from|import)\s*['"](\.[^'"]*)['"]/g

/** Whether the text of a file, or of one that it imports by a relative path, matches. This parses nothing. */
export function matchesWithImports(root: string, pattern: RegExp): boolean {
  const files = new Set([root])
  for (const file of files) {
    const text = readSourceText(file) ?? ''
    if (pattern.test(text)) return true
    for (const [, specifier] of text.matchAll(RELATIVE_IMPORT)) {
      const path = resolvePath(file, specifier!)
      const found = isToolSource(path) ? undefined : findModuleFile(path)
      if (found !== undefined) files.add(found)
    }
  }
  return false
}
