/** Translates the option `alias` for the bundler, which would append any subpath to the replacement. */
import { readdirSync, statSync } from 'node:fs'
import { builtinModules, isBuiltin } from 'node:module'
import { isAbsolute, resolve } from 'node:path'

export type Aliases = Readonly<Record<string, string>>

export const isFilePath = (target: string): boolean => target.startsWith('.') || isAbsolute(target)

/** The name under which `fs` or `fs/promises` is replaced, if either is. */
export const fsAliasOf = (alias: Aliases): string | undefined =>
  Object.keys(alias).find((name) => /^(node:)?fs(\/promises)?$/.test(name))

function hasEntry(folder: string, name: string): boolean {
  if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory()) return false
  return readdirSync(folder).some((file) => file.split('.')[0] === name)
}

/** As in Node, `fs/promises` is the member `promises` of `fs`. If the replacement has none, it is not replaced. */
function memberModule(parent: string, member: string): string {
  const replaced = `require('${parent}').${member} || Object(require('${parent}').default).${member}`
  return `data:text/javascript,module.exports = ${replaced} || process.getBuiltinModule('${parent}/${member}')`
}

/** An alias for `fs` applies to `node:fs` too, and the reverse, and to `fs/promises` unless that has its own. */
export function expandAliases(folder: string, given: Aliases): Record<string, string> {
  const bare = (name: string, rest = name.replace(/^node:/, '')) => (isBuiltin(rest) ? rest : name)
  const alias = new Map(Object.entries(given).map(([name, to]) => [bare(name), to]))
  for (const id of builtinModules) {
    const [parent, member] = id.split('/') as [string, string?]
    const to = alias.get(parent)
    if (to === undefined || member === undefined || alias.has(id)) continue
    const isInFolder = isFilePath(to) && hasEntry(resolve(folder, to), member)
    alias.set(id, isInFolder ? `${to}/${member}` : memberModule(parent, member))
  }
  for (const [name, to] of [...alias]) if (isBuiltin(`node:${name}`) && isBuiltin(name)) alias.set(`node:${name}`, to)
  return Object.fromEntries(alias)
}
