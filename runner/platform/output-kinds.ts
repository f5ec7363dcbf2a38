/**
 * The kinds of file that Faultline writes, and how it recognises each by its content, never by its name. A file is replaced only by
 * an output of its own kind. Every pattern begins at the first line, and needs something there that no user and no other tool
 * writes. It must go on matching what earlier releases wrote, unless that cannot be told from a file of the user's.
 */
import { createHash } from 'node:crypto'
import { closeSync, fstatSync, openSync, readFileSync, readSync } from 'node:fs'
import { statOf } from './file-status.js'
import { isStream } from './files.js'

interface OutputKindDetails {
  /** Completes "… is not …". */
  readonly noun: string
  /** Each matches the ends of a file of this kind, as `endsOf` returns them. */
  readonly patterns: readonly RegExp[]
  /** For a kind that people add their own text to. It gets the whole file. */
  readonly isUnedited?: (text: string) => boolean
}

/** Ends a review page with the digest of its text, by which a later check knows that nobody has edited it. */
export const sealReview = (text: string): string =>
  `${text}<!-- written by faultline check --markdown: ${createHash('sha256').update(text).digest('hex').slice(0, 16)} -->\n`

const OUTPUT_KINDS = {
  page: {
    noun: 'a page',
    patterns: [
      /^<!doctype html>\n<html lang="en">\n<head>\n<meta charset="utf-8">\n<meta http-equiv="Content-Security-Policy" content="default-src 'none'; .*\n.*\n<meta name="referrer" content="no-referrer">\n<title>/,
    ],
  },
  junit: { noun: 'a JUnit report', patterns: [/^<\?xml .*\n<testsuites name="faultline" /] },
  review: {
    noun: 'an unedited review page',
    patterns: [/^# Faultline check\n/],
    isUnedited: (text) => text === sealReview(text.slice(0, text.lastIndexOf('<!--'))),
  },
  trace: { noun: 'a trace', patterns: [/^\{\s*"format":\s*"faultline-(machine-)?trace"/] },
  checkpoint: { noun: 'a checkpoint', patterns: [/^\{"format":"faultline-checkpoint"/] },
  export: {
    noun: 'an export',
    patterns: [
      // Mermaid, ShiViz, Jepsen EDN, SVG and Markdown list what they omit, in comments.
      /^%%\{init: .*\n%% .*\n%% lost: /,
      /^\(\?<host>.*\n\n(# .*\n)+?# lost: /,
      /^; faultline: .*\n; lost: /,
      /^<svg .*\n<!-- .*\n<!-- lost: /,
      // Markdown gets pasted into documents, so the first such comment must also end the file. `--ascii` escapes the quotes.
      /^## [^\n]* (“|&#8220;)[^\n]*(”|&#8221;) \([^\n]+\) in \d+ steps?\n(?:(?!\n<!-- lost: |\n##? ).)*\n<!-- lost: [^>]* -->\n$/s,
      // ITF lists what it omits in its `#meta`. For a trace of another tool it omits nothing, and has a mark instead.
      /^\{\n {2}"#meta": \{"format":"ITF","format-description":"[^"]*","source":.*"lost":/,
      /^\{\n "#meta": \{\n {2}"exportedBy": "faultline"/,
    ],
  },
  conversion: {
    noun: 'a converted history',
    patterns: [
      /^.*(,"convertedBy":"faultline"\}| ; converted by faultline)\n/,
      /^; faultline: keys are fields\n(?!; lost: )/,
    ],
  },
  // A user's history may begin with a settings line too, but only that of a core names the history that it is part of.
  core: {
    noun: 'the core of a history',
    patterns: [/^\{"process":"faultline","type":"info","f":"judge",(?!.*"convertedBy":).*,"partOf":"/],
  },
  // It cannot be made again, so nothing replaces it.
  recording: { noun: 'a recording', patterns: [] },
} as const satisfies Record<string, OutputKindDetails>

export type OutputKind = keyof typeof OUTPUT_KINDS

export const nounOfOutput = (kind: OutputKind): string => OUTPUT_KINDS[kind].noun

/** Whether writing an output of this kind to `file` destroys nothing but an earlier one. */
export function isReplaceable(file: string, kind: OutputKind): boolean {
  const status = statOf(file)
  if (status?.isDirectory()) return false
  if (status === undefined || status.size === 0 || isStream(file)) return true
  const ends = endsOf(file)
  const { patterns, isUnedited }: OutputKindDetails = OUTPUT_KINDS[kind]
  if (ends === undefined || !patterns.some((pattern) => pattern.test(ends))) return false
  return isUnedited === undefined || isUnedited(withUnixLineEnds(readFileSync(file)))
}

/** Git may have changed the line ends of a committed output. */
const withUnixLineEnds = (bytes: Buffer): string => bytes.toString().replaceAll('\r\n', '\n')

const END_BYTES = 2 ** 16

/** Returns the text of a file without the middle of a long one, or `undefined` if it is unreadable. */
function endsOf(file: string): string | undefined {
  let descriptor: number | undefined
  try {
    descriptor = openSync(file, 'r')
    const { size } = fstatSync(descriptor)
    const bytes = Buffer.alloc(Math.min(size, 2 * END_BYTES))
    const headBytes = readSync(descriptor, bytes, 0, Math.min(size, END_BYTES), 0)
    const tailBytes = bytes.length - headBytes
    readSync(descriptor, bytes, headBytes, tailBytes, size - tailBytes)
    return withUnixLineEnds(bytes)
  } catch {
    return undefined
  } finally {
    if (descriptor !== undefined) closeSync(descriptor)
  }
}
