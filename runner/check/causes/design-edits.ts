/** What a variant or an edited copy has changed in its base, whether or not a run shows it. */

import { loadSource } from '../../../kernel/guards/index.js'
import { type AnyProtocol, type ErasedRole, protocolName } from '../../../kernel/index.js'
import type { Suite } from '../../../properties/kinds/index.js'
import { replacedRules } from '../../../properties/kinds/origin/index.js'
import { changedBaseOf } from '../../loading/index.js'
import { modelFiles } from '../../loading/model-files.js'
import { changesSinceCopy, variantPatches } from './edit.js'

/** An entry of a role or a rule, such as `participant.receive.vote`. */
export interface EditedEntry {
  readonly path: string
  readonly type: 'added' | 'replaced' | 'removed'
  /** The lists of `durable`, since no handler shows what a restart keeps. */
  readonly fields?: { readonly own: readonly string[]; readonly base: readonly string[] }
}

export interface EditedLines {
  readonly file: string
  readonly line: number
  readonly lines: readonly string[]
}

export interface DesignEdits {
  readonly base: string
  readonly isCopy: boolean
  /** Empty for a copy, which shares no function with its original. */
  readonly entries: readonly EditedEntry[]
  /** The patches of the variants, or the lines in which a copy differs. */
  readonly excerpts: readonly EditedLines[]
}

/** Returns `undefined` if the suite's protocol has no base. */
export async function designEditsOf(suite: Suite, file: string | null): Promise<DesignEdits | undefined> {
  const base = changedBaseOf(suite)
  if (base === undefined) return undefined
  const isCopy = suite.copiedFrom !== undefined
  const copied = isCopy && file !== null ? (await modelFiles([file])).filter((each) => /\.[cm]?[jt]s$/.test(each)) : []
  const changes = [
    ...copied.flatMap((each) => changesSinceCopy(loadSource(each))),
    ...variantPatches(suite.protocol).toReversed(),
  ]
  const excerpts: EditedLines[] = []
  for (const { source, node } of changes) {
    const last = excerpts.at(-1)
    const [first, end] = [source.locate(node).line, source.locate({ start: node.end - 1 }).line]
    const continues = last?.file === source.file && last.line <= first && first <= last.line + last.lines.length
    const line = continues ? excerpts.pop()!.line : first
    const lastLine = continues ? Math.max(end, line + last.lines.length - 1) : end
    excerpts.push({ file: source.file, line, lines: source.text!.split(/\r?\n/).slice(line - 1, lastLine) })
  }
  return { base: protocolName(base), isCopy, entries: isCopy ? [] : editedEntries(suite.protocol, base), excerpts }
}

const TABLES = ['invoke', 'receive', 'timeout'] as const
/** `obsolete` is left out, because it changes no run. */
const SINGLE_ENTRIES = ['init', 'recover', 'buffered', 'durableSends'] as const

function editedEntries(protocol: AnyProtocol, base: AnyProtocol): EditedEntry[] {
  const roleOf = ({ definition }: AnyProtocol, name: string) => definition.roles[name]?.definition
  const roles = Object.keys({ ...base.definition.roles, ...protocol.definition.roles })
  return [
    ...replacedRules(base, protocol).map((name): EditedEntry => ({ path: `rules.${name}`, type: 'replaced' })),
    ...roles.flatMap((name) => {
      const [own, original] = [roleOf(protocol, name), roleOf(base, name)]
      return own && original ? entriesOfRole(name, own, original) : compared(name, own, original)
    }),
  ]
}

function compared(path: string, own: unknown, base: unknown): EditedEntry[] {
  if (own === base) return []
  return [{ path, type: base === undefined ? 'added' : own === undefined ? 'removed' : 'replaced' }]
}

function entriesOfRole(role: string, own: ErasedRole, base: ErasedRole): EditedEntry[] {
  const fields = { own: own.durable ?? [], base: base.durable ?? [] }
  const keepsOtherFields = new Set(fields.own).symmetricDifference(new Set(fields.base)).size > 0
  return [
    ...(own.addFields === base.addFields ? [] : [{ path: `${role}.state`, type: 'added' } as const]),
    ...(keepsOtherFields ? [{ path: `${role}.durable`, type: 'replaced', fields } as const] : []),
    ...SINGLE_ENTRIES.flatMap((key) => compared(`${role}.${key}`, own[key] || undefined, base[key] || undefined)),
    ...TABLES.flatMap((table) =>
      Object.keys({ ...base[table], ...own[table] }).flatMap((name) =>
        compared(`${role}.${table}.${name}`, own[table]?.[name], base[table]?.[name]),
      ),
    ),
  ]
}
