/** All output of the command line. Standard output carries only results; with `--ascii`, all output is 7-bit. */

import { maskData, maskText, rememberSecretsIn } from '../kernel/base/secrets/index.js'
import { escapeInvisible, inAscii } from '../traces/render/index.js'
import { currentIo } from './io.js'

const NOT_ASCII = /[^\0-\x7f]+/g

interface PrintFlags {
  readonly ascii?: boolean
  readonly json?: boolean
  /** The output is the input of another command, such as a trace or a history, so its secrets are not masked. */
  readonly isExact?: boolean
}

/** A control character other than a line feed or a tab, with the rest of the sequence if it sets a colour. */
const CONTROL = /[^\P{Cc}\n\t](\[\d+m)?/gu

/** Only a terminal gets colours from the report itself, so anywhere else they come from a name. */
const escapeControls = (text: string): string =>
  text.replace(CONTROL, (found) =>
    found.startsWith('\x1b[') && currentIo().stdout.isTTY ? found : escapeInvisible(found),
  )

/**
 * Writes a result. Names from models and traces can contain any character, so `--ascii` is enforced here, and control
 * characters are escaped, which a terminal would otherwise execute.
 */
export function print(given: string, { ascii, json, isExact }: PrintFlags): void {
  const text = isExact ? given : escapeControls(maskText(given))
  if (!ascii) currentIo().stdout.write(text)
  else currentIo().stdout.write(text.replace(NOT_ASCII, json ? jsonEscapes : inAscii))
}

export function printJson(value: unknown, { ascii, isExact }: PrintFlags): void {
  print(`${JSON.stringify(isExact ? value : maskData(value), null, 2)}\n`, {
    ascii: ascii === true,
    json: true,
    isExact: true,
  })
}

/** Writes to standard error. Neutralises control characters, because the message may quote an untrusted file. */
export function printError(message: string): void {
  // An error may quote input that nothing has parsed.
  rememberSecretsIn(message)
  const lines = maskText(message).split('\n').map(escapeInvisible)
  // Read `argv` directly, because the flags may have failed to parse.
  const isAscii = currentIo().argv.includes('--ascii')
  currentIo().stderr.write(`${(isAscii ? lines.map(inAscii) : lines).join('\n')}\n`)
}

/** Non-ASCII characters occur only inside JSON strings, where they can be escaped. */
function jsonEscapes(text: string): string {
  return Array.from({ length: text.length }, (_, i) => `\\u${text.charCodeAt(i).toString(16).padStart(4, '0')}`).join(
    '',
  )
}
