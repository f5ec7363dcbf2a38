/** The nesting of brackets in source text. Acorn cannot parse TypeScript, and the questions asked of it are lexical. */

export interface BracketGroup {
  /** Offsets of the opening and the closing bracket. */
  readonly start: number
  end: number
  readonly parent: BracketGroup | undefined
  readonly children: BracketGroup[]
}

/** Lists all groups in the order of their opening brackets. Expects the contents of strings and comments to be blanked. */
export function findBracketGroups(code: string): BracketGroup[] {
  const groups: BracketGroup[] = []
  let open: BracketGroup | undefined
  for (const { 0: bracket, index } of code.matchAll(/[()[\]{}]/g)) {
    if ('([{'.includes(bracket)) {
      const group = { start: index, end: code.length, parent: open, children: [] }
      open?.children.push(group)
      groups.push(group)
      open = group
    } else if (open !== undefined) {
      open.end = index
      open = open.parent
    }
  }
  return groups
}

/** Returns the text between a group's brackets, without the contents of the groups in `omitted`. */
export function textWithin(code: string, group: BracketGroup, omitted = group.children): string {
  let [text, from] = ['', group.start + 1]
  for (const { start, end } of omitted) {
    if (start < from) continue
    text += code.slice(from, start + 1)
    from = end
  }
  return text + code.slice(from, group.end)
}

const CONTEXT_LENGTH = 200

export const textBefore = (code: string, { start }: BracketGroup): string =>
  code.slice(Math.max(0, start - CONTEXT_LENGTH), start).trimEnd()

export const textAfter = (code: string, { end }: BracketGroup): string =>
  code.slice(end + 1, end + CONTEXT_LENGTH).trimStart()
