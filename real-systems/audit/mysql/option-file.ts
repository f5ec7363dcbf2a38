/** MySQL option files, and the output of SHOW VARIABLES as a table, as separated values or row by row. */
import type { DeployedServer } from '../deploy/server.js'
import { type ConfigEntry, findEffective, ignoreEntry, PRECEDENCE, type SettingLine } from '../files/entry.js'
import { folderOf } from '../files/file-set.js'
import type { ConfigText } from '../files/text.js'

const SERVER_SECTION = /^(?:server|client-server|galera|(?:mariadbd?|mysqld)(?:-\d+\.\d+)?)$/i
const OPTION = /^([\w.-]+)\s*(?:=\s*(?:"([^"]*)"\s*|'([^']*)'\s*|([^#]*)))?(?:#.*)?$/
const TABLE_ROW = /^(?:\|\s*(\w+)\s*\|([^|]*)\||"?(\w+)"?(?:\t(?!\s*[=#])|[,;])"?([^"]*)"?)$/

export function parseOptionFile(text: string): SettingLine[] {
  const rows = text.split('\n').map((row) => row.trim())
  let scope: Partial<SettingLine> = {}
  return rows.flatMap((row, i): SettingLine[] => {
    const line = i + 1
    const section = /^\[([^\]]*)\]/.exec(row)?.[1]?.trim()
    if (section !== undefined) scope = scopeOf(section)
    // An include applies whatever section it is in.
    const include = /^(!include(?:dir)?)\s+(.*)/.exec(row)
    if (include !== null) return [{ name: include[1]!, text: include[2]!, line }]
    const output = { line, syntax: 'output', rank: PRECEDENCE.runtime } as const
    const vertical = /^Variable_name:\s*(\w+)\nValue:(.*)/i.exec(`${row}\n${rows[i + 1]}`)
    const cells = vertical ?? TABLE_ROW.exec(row)
    if (cells !== null) {
      const name = cells[1] ?? cells[3]!
      return /^variable_name$/i.test(name) ? [] : [{ name, text: (cells[2] ?? cells[4]!).trim(), ...output }]
    }
    const [, name, ...values] = OPTION.exec(row) ?? []
    return name === undefined
      ? []
      : [{ name, text: values.find((value) => value !== undefined)?.trim() ?? '', line, ...scope }]
  })
}

/** Groups such as `[mysqld2]` apply only with certain startup options. */
function scopeOf(section: string): Partial<SettingLine> {
  const unknown = `[${section}] applies only with certain startup options`
  if (SERVER_SECTION.test(section)) return { group: section.toLowerCase() }
  return /^(mysqld(?!ump|_safe|_multi)|mariadbd?[^-d])/i.test(section) ? { unknown } : { isIgnored: true }
}

/** Tells whether a server reads an option group. `release` is MariaDB's version: empty if unknown, undefined for MySQL. */
export function applyGroup(entry: ConfigEntry, release: string | undefined): ConfigEntry {
  const [, program = '', series] = /^(.*?)(?:-([\d.]+))?$/.exec(entry.group ?? '')!
  const isInSeries = (version: string): boolean => `${version}.0.`.startsWith(`${series}.`)
  if (release === undefined && /^(mariadb|galera|client)/.test(program)) return ignoreEntry(entry)
  if (series === undefined) return entry
  if (release === undefined) return { ...entry, appliesIn: isInSeries }
  if (release.includes('.')) return isInSeries(release) ? entry : ignoreEntry(entry)
  return { ...entry, unknown: `[${entry.group}] applies only to that version of MariaDB, and the files state none` }
}

const MAIN_FILE = /^\/etc\/(mysql\/)?my\.cnf$/
/** Other places in which the common images look for option files. */
const INCLUDED = /^\/etc\/(mysql\/(\w+\.)?conf|my\.cnf)\.d\/[^/]+$|\/conf\/(bitnami\/)?my(_custom)?\.cnf$/

/** The server reads the files of a folder by name. The order of the folders depends on the image, so they must agree. */
export function readMountedOptions(
  { texts, args }: DeployedServer,
  read: (text: ConfigText) => ConfigEntry[],
): ConfigEntry[] {
  const main = texts.find(({ target = '' }) => MAIN_FILE.test(target))
  // A mounted main file replaces the one that includes the folders.
  const isLoaded = ({ target }: ConfigText): boolean =>
    target === undefined ||
    MAIN_FILE.test(target) ||
    args.some(({ text }) => text.endsWith(`-file=${target}`)) ||
    (INCLUDED.test(target) && (main?.text.includes(`!includedir ${folderOf(target)}`) ?? true))
  const sorted = args.some(({ text }) => text === '--no-defaults')
    ? []
    : texts.toSorted(({ target: a = '' }, { target: b = '' }) => Number(a > b) - Number(a < b))
  const folders = [...Map.groupBy(sorted, ({ target = '' }) => folderOf(target)).values()].map((own) =>
    own.flatMap((text) => {
      const unknown = `the server may not read ${text.target}: mount it in /etc/mysql/conf.d`
      return read(text).map((entry) => (isLoaded(text) ? entry : { ...entry, unknown }))
    }),
  )
  return folders.flat().map((entry) => {
    const values = new Set(
      folders.length > 1 ? folders.flatMap((own) => findEffective(own, entry.name)?.text ?? []) : [],
    )
    return values.size > 1
      ? { ...entry, unknown: `${entry.name} differs between option files in several folders` }
      : entry
  })
}
