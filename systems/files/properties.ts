/** Java's properties files, and what Kafka's tools print in the same form. */
import { Pair, parseLines } from 'dot-properties'
import type { SettingLine } from '../system.js'

export function propertiesIn(text: string): readonly SettingLine[] {
  const lines = lineCounter(text)
  return parseLines(text, true).flatMap((node) =>
    node instanceof Pair ? [{ name: node.key, text: node.value.trim(), line: lines(node.range[0]) }] : [],
  )
}

/** The line of a place, asked for in order. */
function lineCounter(text: string): (place: number) => number {
  let [line, at] = [1, 0]
  return (place) => {
    for (; at < place; at++) if (text[at] === '\n') line += 1
    return line
  }
}
