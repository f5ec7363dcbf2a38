/** Translates the stack traces of browsers to the form that Node gives, with the paths and positions of the sources. */

export interface Position {
  /** Both count from 1. */
  readonly line: number
  readonly column: number
}

interface LoadedScript {
  readonly path: string
  readonly toSource: (position: Position) => Position
}

const scripts = new Map<string, LoadedScript>()

export function registerScript(url: string, path: string, toSource: LoadedScript['toSource'] = (same) => same): void {
  scripts.set(url, { path, toSource })
}

/** V8 writes `    at name (url:1:2)` or `    at url:1:2`. Firefox and Safari write `name@url:1:2`. */
const V8_FRAME = /^\s+at (?:(.*?) \()?(.*?)(?::(\d+):(\d+))?\)?$/
const OTHER_FRAME = /^([^@\s]*(?: [^@\s]+)?)@(blob:\S*?):(\d+):(\d+)$/

function translateFrame(text: string): string | undefined {
  const [frame, name, url = '', line, column] = V8_FRAME.exec(text) ?? OTHER_FRAME.exec(text) ?? []
  const script = scripts.get(url.replace(/^async /, ''))
  if (script === undefined) return frame && (V8_FRAME.test(frame) ? frame : `    at ${url}`)
  const position = script.toSource({ line: Number(line), column: Number(column) })
  const location = `${script.path}:${position.line}:${position.column}`
  return name ? `    at ${name} (${location})` : `    at ${location}`
}

/** The guards meet the same few frames again and again. */
const translated = new Map<string, string | undefined>()

export function translateStack(stack: string, limit = Infinity): string {
  const frames: string[] = []
  for (const line of stack.split('\n')) {
    if (frames.length === limit) break
    if (!translated.has(line)) translated.set(line, translateFrame(line))
    const frame = translated.get(line)
    if (frame !== undefined) frames.push(frame)
  }
  return frames.join('\n')
}
