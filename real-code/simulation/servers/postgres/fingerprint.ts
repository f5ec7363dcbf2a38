/**
 * Describes the state that idle sessions hold. Two states of the server merge only if no transaction is open, and both this
 * description and the data are equal. The data includes the sequences and the physical order of rows, which a query can observe.
 * States never merge while a session may hold what cannot be read, such as a temporary table or a held cursor.
 */
import { afterReady, type Backend, resultRowsOf } from './backend.js'
import { OWN_SCHEMA } from './instrumentation.js'
import type { DatabaseDump } from './observer.js'
import { type DatabaseSchema, quoteLiteral } from './schema.js'
import type { PostgresSession } from './session.js'
import { encodeQuery } from './wire.js'

/** The results of `currval` and `lastval`, which only the session itself can read. */
async function sequenceValuesOf(backend: Backend, sequences: readonly string[]): Promise<unknown> {
  if (sequences.length === 0) return null
  backend.write(encodeQuery(`select ${OWN_SCHEMA}.sequence_values(array[${sequences.map(quoteLiteral)}])`))
  return resultRowsOf(await backend.receive(afterReady()))
}

/** SQL that gives another session the same results of `currval` and `lastval`. It changes the sequences themselves too. */
export async function sequenceRestorationOf(backend: Backend, sequences: readonly string[]): Promise<string> {
  const [[text]] = (await sequenceValuesOf(backend, sequences)) as [[string]]
  const values = text.split(',')
  const last = values[sequences.length]!
  const calls = sequences.flatMap((name, i) => (values[i] ? `select setval(${quoteLiteral(name)}, ${values[i]})` : []))
  const name = last && sequences[values.indexOf(last)]
  if (name) calls.push(`select setval(${quoteLiteral(name)}, ${last}, false)`, `select nextval(${quoteLiteral(name)})`)
  return calls.join(';')
}

/** The settings among `names` that exist in the session, with their values. */
export async function settingValuesOf(backend: Backend, names: readonly string[]): Promise<unknown[]> {
  if (names.length === 0) return []
  return backend.run(`select distinct name, value from unnest(array[${names.map(quoteLiteral)}]) as name,
    current_setting(name, true) as value where value is not null order by 1`)
}

/** Resolves with `undefined` if a session may hold state that cannot be read. */
export async function fingerprintSessions(
  sessions: readonly PostgresSession[],
  { isOpaque, features }: DatabaseSchema,
  { locks, sequences }: DatabaseDump,
): Promise<string | undefined> {
  for (const { state, backend } of sessions) if (!locks.has(backend.pid)) state.forgetLockCalls()
  const hidesState = isOpaque || features.hidesSessionState || (features.hidesSessionLocks && locks.size > 0)
  if (sessions.some(({ state }) => hidesState || state.isOpaque)) return undefined
  const described = sessions.map(async ({ name, opening, state, backend, times }) => [
    name,
    opening,
    state.fingerprint(),
    locks.get(backend.pid),
    await sequenceValuesOf(backend, Object.keys(sequences)),
    await settingValuesOf(backend, [...features.settingNames, ...state.settingNames]),
    ...Object.values(times),
  ])
  return JSON.stringify(await Promise.all(described))
}
