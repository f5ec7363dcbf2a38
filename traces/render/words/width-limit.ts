/** A width limit for values, in columns, with a flag that records whether anything was truncated. */
const WIDE = 200

export class WidthLimit {
  constructor(
    readonly width: number,
    private readonly seen: { isCut: boolean } = { isCut: false },
  ) {}

  /** Returns a different limit that shares the truncation flag. */
  within(width: number): WidthLimit {
    return new WidthLimit(width, this.seen)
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
