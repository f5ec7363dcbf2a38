/** A width limit for values, in columns, with a flag that records whether anything was truncated. */
import type { TextPart } from './part.js'

const WIDE = 200

export class WidthLimit {
  constructor(
    readonly width: number,
    private readonly seen: { isCut: boolean } = { isCut: false },
    /** Hides entries of a value, whatever its width. */
    readonly abbreviate?: (value: TextPart) => void,
  ) {}

  /** Returns a different limit that shares the truncation flag. */
  within(width: number): WidthLimit {
    return new WidthLimit(width, this.seen, this.abbreviate)
  }

  /** The same limit for a trial, whose truncations do not count. */
  get untracked(): WidthLimit {
    return new WidthLimit(this.width)
  }

  abbreviating(abbreviate: (value: TextPart) => void): WidthLimit {
    return new WidthLimit(this.width, this.seen, abbreviate)
  }

  /** The limit for what must not be cut. */
  get whole(): WidthLimit {
    return this.within(Infinity)
  }

  /** A limit that only an unreadably long value exceeds. Like `whole`, it lifts the limits on lists of changes. */
  get wide(): WidthLimit {
    return this.within(WIDE)
  }

  get isWide(): boolean {
    return this.width >= WIDE
  }

  noteCut(): void {
    this.seen.isCut = true
  }

  get isCut(): boolean {
    return this.seen.isCut
  }
}
