/** The SQL of each `ServerVariation`. */
import { SEQUENCE_OFFSETS } from '../driver.js'
import { DRAW_COUNT, MIRRORED_DRAWS, OWN_SCHEMA } from './instrumentation.js'
import { type DatabaseSchema, quoteLiteral } from './schema.js'

const DRAWS_PER_STREAM = 2 ** 24

const setDraws = (count: string | number): string => `select setval('${OWN_SCHEMA}.draws', ${count})`

/** Leaves a sequence as it is if that would bring it near its bound. */
function offsetSequence(name: string, rank: number): string {
  const { first, step } = SEQUENCE_OFFSETS
  const moved = (offset: number) => `last_value + sign(seqincrement)::int * ${offset}`
  const offset = first + rank * step
  return `select setval(seqrelid, ${moved(offset)}, is_called) from pg_sequence, ${name}
    where seqrelid = ${quoteLiteral(name)}::regclass and ${moved(offset + step)} between seqmin and seqmax`
}

/** Returns `undefined` for any other action. */
export function variationOf(kind: string, operand: number, { sequences }: DatabaseSchema): string | undefined {
  if (kind === 'mirror-draws') return setDraws(`${DRAW_COUNT} + ${MIRRORED_DRAWS}`)
  if (kind === 'reseed') return setDraws((operand + 1) * DRAWS_PER_STREAM)
  if (kind !== 'offset-sequences') return undefined
  const own = sequences.filter((name) => !name.startsWith(`${OWN_SCHEMA}.`))
  return own.map((name, i) => offsetSequence(name, operand + i)).join(';')
}
