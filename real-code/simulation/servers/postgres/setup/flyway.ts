/** Flyway's folders. Left out: baselines, placeholders, and callbacks other than `beforeMigrate` and `afterMigrate`. */
import { basename } from 'node:path'
import type { MigrationFolder } from './folder.js'
import { sortedBy, sortKeyOf, unknownOrder } from './order.js'
import { expectAbsent, type MigrationTool } from './tool.js'

const VERSIONED = /(?:^|\/)V(\d+(?:[._]\d+)*)(__[^/]*)?\.sql$/
const REPEATABLE = /(^|\/)R__[^/]*\.sql$/
const BEFORE = /(^|\/)beforeMigrate(__[^/]*)?\.sql$/
const AFTER = /(^|\/)afterMigrate(__[^/]*)?\.sql$/
const UNDO = /(^|\/)U\d+([._]\d+)*(__[^/]*)?\.sql$/
const HIDDEN_FOLDER = /(^|\/)\.[^/]*\//

/** `1`, `01` and `1.0` are one version. */
const versionKeyOf = (name: string): string => sortKeyOf(VERSIONED.exec(name)![1]!.replace(/([._]0+)+$/, ''))

const descriptionOf = (name: string): string => basename(name, '.sql').replaceAll('_', ' ')

function list(folder: MigrationFolder): string[][] {
  const names = folder.sqlNames.filter((name) => !HIDDEN_FOLDER.test(name) && !UNDO.test(name))
  const unknown = names.find((name) => ![VERSIONED, REPEATABLE, BEFORE, AFTER].some((kind) => kind.test(name)))
  if (unknown !== undefined) throw unknownOrder(unknown)
  const sorted = (kind: RegExp, keyOf = descriptionOf): string[] =>
    sortedBy(
      names.filter((name) => kind.test(name)),
      keyOf,
    )
  return [sorted(BEFORE), [...sorted(VERSIONED, versionKeyOf), ...sorted(REPEATABLE)], sorted(AFTER)]
}

/** The keys that the file's `.conf` turns off. */
function disabledKeysOf(folder: MigrationFolder, name: string): string[] {
  const configuration = `${name}.conf`
  if (!folder.exists(configuration)) return []
  const text = folder.read(configuration)
  const known = /^[ \t]*(#.*|encoding\b.*|(executeInTransaction|placeholderReplacement) *= *(true|false))/gm
  expectAbsent(folder, configuration, /\S.*/, text.replace(known, ''))
  return [...text.matchAll(/^[ \t]*(\w+) *= *false/gm)].map(([, key]) => key!)
}

export const FLYWAY: MigrationTool = {
  name: 'Flyway',
  recognizes: (folder) =>
    folder.matching(VERSIONED).some((name) => name.includes('__')) ||
    folder.sqlNames.every((name) => REPEATABLE.test(name)),
  list,
  versionOf: (name) => (VERSIONED.test(name) ? versionKeyOf(name) : descriptionOf(name)),
  otherFiles: /(^|\/)([VB]\d|R__|before[A-Z]|after[A-Z])[^/]*\.(java|kt|class|sh|bash|py|ps1|bat|cmd)$/,
  parse(folder, name) {
    const sql = folder.read(name)
    const disabled = disabledKeysOf(folder, name)
    // Flyway replaces placeholders before it parses, so also in comments and strings.
    const placeholder = /\$\{[^}\n]*\}?/.exec(sql)?.[0]
    if (placeholder !== undefined && !disabled.includes('placeholderReplacement'))
      throw folder.refusal(
        name,
        `has the placeholder ${placeholder}, whose value only Flyway knows`,
        `If it is plain text, write placeholderReplacement=false in ${basename(name)}.conf`,
      )
    // Flyway omits the transaction for a statement that forbids one; among others, only with its setting `mixed`.
    return { queries: [sql], transaction: disabled.includes('executeInTransaction') ? 'none' : 'implicit' }
  },
  afterEach: 'reset role; reset search_path',
}
