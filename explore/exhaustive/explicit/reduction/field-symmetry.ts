/** The action of a permutation of symmetric values on a machine's state: it moves each field and maps its value. */
import { canonicalText, ModelError, toJson } from '../../../../kernel/index.js'
import type { MachineSystem } from '../../../../kernel/machine/index.js'
import { type PackedField, readFieldCode, type Variable } from '../../../../kernel/machine-adapter/internal.js'
import { createRename, type Rename } from '../../../../kernel/value/index.js'
import type { Permutation } from '../../../state-space/permutations.js'
import type { StateRenaming } from './verdict-symmetry.js'

/** Maps the field `from` to the field `to`, translating its value with `code`. */
interface FieldMove {
  readonly from: PackedField
  readonly to: PackedField
  readonly code: (code: number) => number
}

/** Returns the sets of interchangeable values. Throws `ModelError` if a value is not a string, or occurs twice. */
export function symmetricSetsOf(system: MachineSystem): (readonly string[])[] {
  const { name, definition } = system.machine
  const location = `${name}: symmetric`
  const sets = definition.symmetric?.(system.config as never) ?? []
  const all = sets.flat()
  const invalid = all.find((value) => typeof value !== 'string' || value === '')
  if (invalid !== undefined) throw new ModelError(location, `expected lists of strings, got ${String(invalid)}`)
  const duplicate = all.find((value, i) => all.indexOf(value) < i)
  if (duplicate !== undefined)
    throw new ModelError(location, `expected each value once, got ${String(duplicate)} twice`)
  return (sets as string[][]).filter(({ length }) => length > 1)
}

/** Builds the renaming for a permutation of `members`. Throws `ModelError` if it maps a value out of its domain. */
export function renamingOf(system: MachineSystem, members: readonly string[], permutation: Permutation): StateRenaming {
  const rename = createRename(new Map(members.map((member, i) => [member, members[permutation[i]!]!])))
  const location = `${system.machine.name}: symmetric`
  const names = members.flatMap((member, i) =>
    permutation[i] === i ? [] : [`${member} → ${members[permutation[i]!]}`],
  )
  const all = system.layout.variables.flatMap((variable) => movesOf(variable, rename, location))
  const moves = all.filter(({ from }) => from.spread === undefined)
  const spreadMoves = all.flatMap(({ from, to }) => from.spread?.renaming(to.spread!, rename, location) ?? [])
  const apply = (words: readonly number[], into: Int32Array): void => {
    move(moves, words, into)
    for (let i = 0; i < spreadMoves.length; i++) spreadMoves[i]!(words, into)
  }
  return { names: names.join(', '), apply }
}

function move(moves: readonly FieldMove[], words: readonly number[], into: Int32Array): void {
  into.fill(0)
  for (let i = 0; i < moves.length; i++) {
    const { from, to, code } = moves[i]!
    const moved = code(readFieldCode(words, from))
    into[to.word] = to.mask < 0 ? moved : into[to.word]! | (moved << to.shift)
  }
}

function movesOf(variable: Variable, rename: Rename, location: string): FieldMove[] {
  const { fields, keys, kind } = variable
  return fields.map((from, i) => {
    const to = keys.length === 0 ? from : variable.fieldOf(rename(keys[i]), `${location}, variable ${variable.name}`)
    const code = kind === 'subset-of' ? identity : codes(from, to, rename, location)
    return { from, to, code }
  })
}

const identity = (code: number): number => code

/** Returns a memoised mapping from a value's code to the code of its image. */
function codes(from: PackedField, to: PackedField, rename: Rename, location: string): (code: number) => number {
  const known: number[] = []
  if (from.count !== Infinity) {
    for (let code = 0; code < from.count; code++) known.push(to.codeOf(rename(from.valueOf(code)), location))
    return known.every((renamed, code) => renamed === code) ? identity : (code) => known[code]!
  }
  return (code) => {
    known[code] ??= to.codeOf(rename(from.valueOf(code)), location)
    return known[code]
  }
}

/** Returns the members that occur in a field's key, and in its values if the domain is finite. */
export function membersIn(
  { keys, fields }: Variable,
  i: number,
  members: readonly string[],
): { readonly key: readonly string[]; readonly values: readonly string[] | 'unknown' } {
  const field = fields[i]!
  const mentions = (text: string) => members.filter((member) => occursAsWord(member, text))
  const key = keys.length === 0 ? [] : mentions(canonicalText(toJson(keys[i])))
  if (field.count === Infinity) return { key, values: 'unknown' }
  const values = Array.from({ length: field.count }, (_, code) => canonicalText(toJson(field.valueOf(code))))
  return { key, values: mentions(values.join(' ')) }
}

function occursAsWord(member: string, text: string): boolean {
  const exchange = createRename(new Map([[member, `${member}'`]]))
  return exchange(text) !== text
}
