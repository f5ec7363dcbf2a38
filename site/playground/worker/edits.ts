/** Text that was derived from a model's source, and edits of it that keep track of offsets. */

export interface DerivedCode {
  readonly code: string
  /** Maps an offset in `code` to the corresponding offset in the model's source. */
  readonly toSource: (offset: number) => number
}

export interface Edit {
  readonly start: number
  readonly end: number
  readonly text: string
  /** The offset that the new text stands for. */
  readonly origin: number
}

export const insert = (at: number, text: string, origin = at): Edit => ({ start: at, end: at, text, origin })

/** The edits must not overlap. */
export function applyEdits(before: DerivedCode, edits: readonly Edit[]): DerivedCode {
  const placed: { readonly at: number; readonly edit: Edit }[] = []
  let [code, copied] = ['', 0]
  for (const edit of edits.toSorted((a, b) => a.start - b.start || a.end - b.end)) {
    code += before.code.slice(copied, edit.start)
    placed.push({ at: code.length, edit })
    code += edit.text
    copied = edit.end
  }
  const toBefore = (offset: number): number => {
    const last = placed.findLast(({ at }) => at <= offset)
    if (last === undefined) return offset
    const beyond = offset - last.at - last.edit.text.length
    return beyond < 0 ? last.edit.origin : last.edit.end + beyond
  }
  return { code: code + before.code.slice(copied), toSource: (offset) => before.toSource(toBefore(offset)) }
}

export const lineStartsOf = (text: string): number[] => [
  0,
  ...Array.from(text.matchAll(/\n/g), ({ index }) => index + 1),
]

/** A mistake at an offset of the source. */
export class SourceError extends Error {
  constructor(
    message: string,
    readonly offset: number,
  ) {
    super(message)
  }
}

/** Runs a parser on `text`. Acorn gives an offset with its errors, and repeats it in the message. */
export function parsing<T>(text: DerivedCode, parse: (code: string) => T): T {
  try {
    return parse(text.code)
  } catch (error) {
    const { pos, message } = error as Error & { readonly pos?: number }
    if (pos === undefined) throw error
    throw new SourceError(message.replace(/ \(\d+:\d+\)$/, ''), text.toSource(pos))
  }
}
