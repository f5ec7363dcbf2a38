/** Compiles a model's TypeScript to the body of a CommonJS module, and maps positions back to the source. */
import { decode } from '@jridgewell/sourcemap-codec'
import { getLineInfo, type Program, parse } from 'acorn'
import { transform } from 'sucrase'
import { type ParseError, withFurthestError } from './furthest-error.js'
import { exposeReadPositions } from './read-positions.js'
import type { Position } from './stack-frames.js'

export interface CompiledModel {
  readonly code: string
  readonly toSource: (position: Position) => Position
}

class CompileError extends Error {
  override readonly name = 'CompileError'
}

function positionAt(text: string, offset: number): Position {
  const { line, column } = getLineInfo(text, offset)
  return { line, column: column + 1 }
}

/** Sucrase and Acorn both give an offset into the text that they parsed, and may repeat it in the message. */
function compileError(error: unknown, text: string, file: string, toSource: CompiledModel['toSource']): unknown {
  const { pos, message } = error as Partial<ParseError>
  if (pos === undefined) return error
  const position = toSource(positionAt(text, pos))
  const problem = message!.replace(/^Error transforming \S+ /, '').replace(/ \(\d+:\d+\)$/, '')
  return new CompileError(`${problem} (${file}:${position.line}:${position.column})`)
}

function stripTypes(source: string, file: string): CompiledModel {
  try {
    const { code, sourceMap } = withFurthestError(() =>
      transform(source, {
        transforms: ['typescript', 'imports'],
        disableESTransforms: true,
        filePath: file,
        sourceMapOptions: { compiledFilename: file },
      }),
    )
    const lines = decode(sourceMap!.mappings)
    const toSource = ({ line, column }: Position): Position => {
      const segment = lines[line - 1]?.findLast(([start]) => start < column)
      return segment?.[2] === undefined ? { line, column: 1 } : { line: segment[2] + 1, column: segment[3]! + 1 }
    }
    return { code, toSource }
  } catch (error) {
    throw compileError(error, source, file, (same) => same)
  }
}

/** Sucrase lets some mistakes through, such as a name that is declared twice, and browsers give no position for them. */
function parseCompiled({ code, toSource }: CompiledModel, file: string): Program {
  try {
    return parse(code, { ecmaVersion: 'latest', allowAwaitOutsideFunction: true })
  } catch (error) {
    throw compileError(error, code, file, toSource)
  }
}

/** Throws an error that names the line of a mistake in the syntax. */
export function compile(source: string, file: string, rewritesReads: boolean): CompiledModel {
  const compiled = stripTypes(source, file)
  const program = parseCompiled(compiled, file)
  if (!rewritesReads) return compiled
  const { code, toOriginal } = exposeReadPositions(program, compiled.code)
  const lineStarts = [0, ...Array.from(code.matchAll(/\n/g), ({ index }) => index + 1)]
  const toSource = ({ line, column }: Position): Position =>
    compiled.toSource(positionAt(compiled.code, toOriginal((lineStarts[line - 1] ?? 0) + column - 1)))
  return { code, toSource }
}
