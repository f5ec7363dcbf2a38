/** Look-ups in sorted sequences. Hot loops write this out, to avoid allocating a closure. */

/** Binary search for the first index below `length` that satisfies a monotonic predicate, or `length` if none does. */
export function firstIndexWhere(length: number, predicate: (index: number) => boolean): number {
  let [low, high] = [0, length]
  while (low < high) {
    const middle = (low + high) >> 1
    if (predicate(middle)) high = middle
    else low = middle + 1
  }
  return low
}
