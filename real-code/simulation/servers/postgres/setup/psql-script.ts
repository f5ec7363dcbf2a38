/** Adapts a script for psql that creates a database and connects to it, as one of `pg_dump --create` does. */
import { DATABASE_NAME } from '../database.js'
import { splitQuery } from '../statements.js'
import type { MigrationFolder } from './folder.js'

/** pg_dump sets the encoding first if the name needs quotes. */
const CONNECT = /^(?:\\encoding \w+\r?\n)?\\c(?:onnect)?[ \t]+(.*?);?[ \t]*\r?$/gm
const NAME = String.raw`("(?:[^"]|"")+"|[\p{L}\d_$]+)`
const CREATE = new RegExp(`^create database ${NAME}([^;]*);`, 'gimu')
const DROP = new RegExp(`^drop database (?:if exists )?${NAME}[^;]*;`, 'gimu')
const OWNER = new RegExp(String.raw`\bowner\s*=?\s*${NAME}`, 'iu')
const USE = new RegExp(String.raw`^((?:alter|comment|grant|revoke)\b[^;\n]*?\bdatabase )${NAME}`, 'gimu')
/** Statements that leave nothing in the database to which psql connects first. */
const IS_CLUSTER_WIDE =
  /^(set |select pg_catalog\.set_config\b|(create|alter|drop) (role|user)\b|grant \S+ to )|\bdatabase\b/

const unquoted = (name: string): string =>
  name.startsWith('"') ? name.slice(1, -1).replaceAll('""', '"') : name.toLowerCase()

const targetOf = (argument: string): string =>
  /^-reuse-previous=on "dbname='(.*)'"$/.exec(argument)?.[1] ?? argument.replace(/^"(.*)"$/, '$1')

/** Returns `text`, a part of the file `name`, with the simulation's database in place of the one that it creates. */
export function withOwnDatabase(folder: MigrationFolder, name: string, text: string): string {
  const connections = [...text.matchAll(CONNECT)]
  if (connections.length === 0) return text
  const targets = new Set(connections.map(([, argument]) => targetOf(argument!)))
  const [target] = targets
  const preamble = text.slice(0, connections[0]!.index)
  const creation = [...preamble.matchAll(CREATE)].find(([, created]) => unquoted(created!) === target)
  const fix = 'Give each database a role and a file of its own'
  if (targets.size > 1) throw folder.refusal(name, `connects to the databases ${[...targets].join(' and ')}`, fix)
  if (creation === undefined)
    throw folder.refusal(name, `connects to ${target}, which it does not create`, 'Remove that line')
  if (splitQuery(preamble).some(({ code }) => !IS_CLUSTER_WIDE.test(code)))
    throw folder.refusal(name, `has statements for another database before it connects to ${target}`, fix)
  const template = /\btemplate\b\s*=?\s*"?(?!template[01]\b|default\b)(\w+)/i.exec(creation[2]!)?.[1]
  if (template !== undefined) throw folder.refusal(name, `copies the database ${template}`)
  const owner = OWNER.exec(creation[2]!)?.[1]
  const ifOwn = (database: string, replacement: string, original: string) =>
    unquoted(database) === target ? replacement : original
  return text
    .replace(creation[0], () => (owner === undefined ? '' : `alter database ${DATABASE_NAME} owner to ${owner};`))
    .replace(DROP, (statement, database) => ifOwn(database, '', statement))
    .replace(USE, (statement, start, database) => ifOwn(database, start + DATABASE_NAME, statement))
    .replace(CONNECT, 'reset all;')
}
