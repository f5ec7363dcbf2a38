/** Removes from replies what differs between replays, and describes statements and replies for traces. */
import { abbreviate, fillStatement, truncate } from './sql-text.js'
import { type Frame, makeErrorFrame, makeFrame, readColumns, readErrorFields, readValues } from './wire.js'

const TEXT_TYPE = 25
/** What the handshake tells every client, which may use it to recognise its own notifications. */
const OWN_PROCESS_ID = 1
const STATEMENT_WIDTH_MAX = 200
const VALUE_WIDTH_MAX = 40
const OUTCOME_WIDTH_MAX = 160
const ROWS_SHOWN_MAX = 3

/**
 * Masks the ids of processes, transactions and tables. Types that the program created, above `lastOid`, appear as text.
 * @param pid the process that sent the frame
 */
export function maskFrame(frame: Frame, lastOid: number, pid: number): Frame {
  const { type, body } = frame
  const maskType = (at: number): void => {
    if (body.readUInt32BE(at) > lastOid) body.writeUInt32BE(TEXT_TYPE, at)
  }
  if (type === 'A') body.writeInt32BE(body.readInt32BE(0) === pid ? OWN_PROCESS_ID : 0)
  if (type === 't') for (let at = 2; at < body.length; at += 4) maskType(at)
  if (type === 'T')
    for (const { at } of readColumns(frame)) {
      body.writeInt32BE(0, at)
      maskType(at + 6)
    }
  if (type !== 'E' && type !== 'N') return frame
  const fields = readErrorFields(frame)
  // The line in the server's source would tie a trace to one build.
  const masked = Object.entries({ ...fields, L: '0' }).map(([code, text]) => {
    const hasIds = code === 'D' && (fields.C!.startsWith('40') || fields.s === 'pg_catalog')
    return [code, (hasIds ? text.replace(/\d+/g, '0') : text).replace(/\bpg_temp_\d+/g, 'pg_temp')]
  })
  return makeFrame(type, makeErrorFrame(Object.fromEntries(masked)).body)
}

/** Whether it is the query with which a driver, such as Sequelize or postgres.js, lists the types to choose its parsers. */
export const listsTypes = (code: string): boolean =>
  /^(select|with)\b(?=.*\bpg_type\b).*\btyparray\b/.test(code) && !/\btypname ?(=|in\b|like\b|~)/.test(code)

/** Leaves out the types that the program created. Their ids differ between replays, and `maskFrame` shows them as text. */
export const withoutNewTypes = (reply: readonly Frame[], lastOid: number): Frame[] =>
  reply.filter(
    (frame) => frame.type !== 'D' || !readValues(frame.body).some((value) => Number(String(value)) > lastOid),
  )

/** As an SQL constant on one line. A value in a binary format is shown in hexadecimal. */
export function showSqlValue(value: Buffer | string | null): string {
  if (value === null) return 'null'
  const text = value.toString()
  // biome-ignore lint/suspicious/noControlCharactersInRegex: they mark a binary value
  if (/[\0-\x08\x0e-\x1f\x7f\ufffd]/.test(text))
    return abbreviate(`0x${Buffer.from(value).toString('hex')}`, VALUE_WIDTH_MAX)
  // The protocol does not tell a number from a string, but no number is written as 007 or -0.
  if (/^(?!-0$)-?(0|[1-9]\d*)(\.\d+)?$/.test(text)) return text
  return `'${truncate(text.replaceAll('\n', '\\n'), VALUE_WIDTH_MAX).replaceAll("'", "''")}'`
}

/** With the parameters in place, or after the text if that has to be cut. */
export function showStatement(sql: string, values: readonly (Buffer | null)[] = []): string {
  const shown = values.map(showSqlValue)
  const filled = fillStatement(sql, shown)
  if (filled.length <= STATEMENT_WIDTH_MAX) return filled
  const start = truncate(fillStatement(sql, []), STATEMENT_WIDTH_MAX / 2)
  return shown.length === 0 ? start : `${start} with ${truncate(shown.join(', '), STATEMENT_WIDTH_MAX / 2)}`
}

/** Such as `UPDATE 2`; empty after an error. */
export const commandTagOf = (frames: readonly Frame[]): string =>
  frames
    .findLast(({ type }) => type === 'C')
    ?.body.toString()
    .slice(0, -1) ?? ''

/** The error, the rows or the command tag of one statement; `undefined` if it only repeats the statement. */
export function showOutcome(frames: readonly Frame[]): string | undefined {
  const error = frames.find(({ type }) => type === 'E')
  if (error !== undefined) {
    const { C, M } = readErrorFields(error)
    return truncate(`error ${C}: ${M}`.replace(/\s*\n\s*/g, ' '), OUTCOME_WIDTH_MAX)
  }
  const description = frames.findLast(({ type }) => type === 'T')
  const names = description === undefined ? [] : readColumns(description).map(({ name }) => `${name}: `)
  const rows = frames.filter(({ type }) => type === 'D')
  const shown = rows.slice(0, ROWS_SHOWN_MAX).map(
    ({ body }) =>
      `(${readValues(body)
        .map((value, i) => `${names[i] ?? ''}${showSqlValue(value)}`)
        .join(', ')})`,
  )
  if (rows.length > 0)
    return truncate(`${rows.length > 1 ? `${rows.length} rows: ` : ''}${shown.join(', ')}`, OUTCOME_WIDTH_MAX)
  const tag = commandTagOf(frames)
  const count = / (\d+)$/.exec(tag)?.[1]
  if (count !== undefined) return count === '0' ? 'no rows' : `${count} ${count === '1' ? 'row' : 'rows'}`
  return tag === 'ROLLBACK' ? 'rolled back' : undefined
}
