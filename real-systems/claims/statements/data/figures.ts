/** Counting rows by partition, and writing figures for a reader. */

export const times = <T>(length: number, make: (index: number) => T): T[] => Array.from({ length }, (_, i) => make(i))

interface Load {
  /** Partitions that got anything. */
  readonly used: number
  /** The share of all rows that the fullest partition got. */
  readonly fullest: number
}

/** `partitions` has the partition of each row. */
export function loadOf(partitions: readonly unknown[]): Load {
  const sizes = [...Map.groupBy(partitions, (partition) => partition).values()].map(({ length }) => length)
  return { used: sizes.length, fullest: Math.max(0, ...sizes) / Math.max(1, partitions.length) }
}

export const median = (values: readonly number[]): number => values.toSorted((a, b) => a - b)[values.length >> 1] ?? 0

/** `tolerance` is a share of the wanted value. */
export const isNear = (value: number, wanted: number, tolerance: number): boolean =>
  Math.abs(value - wanted) <= wanted * tolerance

export const withThousands = (value: number): string => value.toLocaleString('en-US')

export const percent = (share: number, digits = 1): string => `${(share * 100).toFixed(digits)}%`
