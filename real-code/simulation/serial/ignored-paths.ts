/** Matches the option `ignore` against the path of a value: its node, its table or key, and its fields. */
export type DataPath = readonly string[]

/** A name matches the end of a path, from the start of one of its parts. A part may itself contain dots. */
export function ignoredPathTest(names: readonly string[]): (path: DataPath) => boolean {
  if (names.length === 0) return () => false
  const patterns = names.map((name) => name.split('*').map(RegExp.escape).join('.*'))
  const whole = new RegExp(`^(${patterns.join('|')})$`, 's')
  return (path) => {
    // Columns often have these names too, and a reply without them would hide most races.
    const isEnvelope = path.length === 2 && path[0] === 'reply' && ['status', 'body'].includes(path[1]!)
    return path.some((_, start) => (start === 0 || !isEnvelope) && whole.test(path.slice(start).join('.')))
  }
}
