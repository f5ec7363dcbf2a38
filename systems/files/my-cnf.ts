/** Option files of MySQL, `my.cnf` or `my.ini`, and what SHOW VARIABLES prints. */
import type { SettingLine } from '../system.js'

const SECTION = /^\s*\[([^\]]*)\]/
/** Those that a server reads; what clients and scripts read stands in others. */
const OF_SERVER = /^(server|mysqld(-\d+(\.\d+)*)?)$/i
const COMMENT = /^\s*([#;]|$)/
const OPTION = /^\s*([\w.-]+)\s*(?:=\s*(?:"([^"]*)"|'([^']*)'|([^#]*?)))?\s*(?:#.*)?\s*$/
/** `| sync_binlog | 1 |`, or with a tab between them. */
const TABLE_ROW = /^\s*(?:\|\s*(\w+)\s*\|\s*(.*?)\s*\||(\w+)\t(?!\s*[=#])(.*?))\s*$/
const INCLUDE = /^\s*(!include\w*\s+\S.*?)\s*$/

/** Names may be written with hyphens, and with `loose-` where a plugin may be missing. */
const nameOf = (written: string): string =>
  written
    .toLowerCase()
    .replaceAll('-', '_')
    .replace(/^loose_/, '')

export function myCnfIn(text: string): readonly SettingLine[] {
  let isOfServer = true
  return text.split('\n').flatMap((row, i): SettingLine[] => {
    const line = i + 1
    const section = SECTION.exec(row)
    if (section !== null) isOfServer = OF_SERVER.test(section[1]!.trim())
    if (section !== null || !isOfServer || COMMENT.test(row)) return []
    const included = INCLUDE.exec(row)
    if (included !== null)
      return [
        { name: included[1]!, text: '', line, remark: `${included[1]} is not followed: name those files as well` },
      ]
    const cells = TABLE_ROW.exec(row)
    if (cells !== null) {
      const name = nameOf(cells[1] ?? cells[3]!)
      return name === 'variable_name' ? [] : [{ name, text: cells[2] ?? cells[4]!, line }]
    }
    const [, name, ...values] = OPTION.exec(row) ?? []
    // An option without a value is switched on.
    return name === undefined
      ? []
      : [{ name: nameOf(name), text: values.find((value) => value !== undefined) ?? '1', line }]
  })
}
