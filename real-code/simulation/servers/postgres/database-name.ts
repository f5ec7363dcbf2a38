/** Detects catalogue lookups by the client's database name. They find nothing, because the real database has a fixed name. */
import { statementsIn } from './conversation.js'
import { DATABASE_NAME } from './database.js'
import { decodeStartup, type Frame, readBind } from './wire.js'

const READS_DATABASE_NAME = /\b((?!pg_)\w+_catalog|catalog_name|datname|current_database)\b/

/** The database of the connection, if the request has its name as a value, and reads the names of databases. */
export function absentDatabaseIn(frames: readonly Frame[], opening: string): string | undefined {
  const lookups = statementsIn(frames).filter(({ code }) => READS_DATABASE_NAME.test(code))
  if (lookups.length === 0) return undefined
  const { user = '', database = user } = decodeStartup(Buffer.from(opening, 'latin1'))
  const values = frames.flatMap((frame) => (frame.type === 'B' ? readBind(frame).values.map(String) : []))
  const isNamed = values.includes(database) || lookups.some(({ sql }) => sql.includes(`'${database}'`))
  return isNamed && database !== DATABASE_NAME ? database : undefined
}
