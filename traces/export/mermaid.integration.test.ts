/**
 * Checks the diagrams with Mermaid's own parser. This needs the full package, since `@mermaid-js/parser` does not
 * support sequence diagrams.
 * @module-tag long
 */

import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import * as fc from 'fast-check'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { tries } from '../../test/harness/thorough.js'
import { arbitraryTrace } from '../../test/traces/arbitrary.js'
import { lostCallLasso } from '../../test/traces/beacon.js'
import { fixtures, impatientParticipant } from '../../test/traces/fixtures.js'
import { HOSTILE, hostile } from '../../test/traces/hostile.js'
import { escapeInvisible } from '../render/text.js'
import type { Trace } from '../trace.js'
import { exportTrace } from './index.js'
import { mermaidText } from './mermaid.js'

const toMermaid = (trace: Trace) => exportTrace(trace, 'mermaid')

interface Message {
  readonly from?: string
  readonly to?: string
  readonly type: number
  readonly message: string
}

/** The Mermaid internals that the tests inspect. */
interface Database {
  getMessages(): readonly Message[]
  getActors(): ReadonlyMap<string, { readonly description: string; readonly type: string }>
  LINETYPE: Readonly<Record<string, number>>
}

interface Mermaid {
  parse(text: string): Promise<unknown>
  readonly mermaidAPI: { getDiagramFromText(text: string): Promise<{ db: Database; type: string }> }
}

/** Installed here instead of by `npm ci`, because Mermaid has over a hundred dependencies. */
const dependencies = { mermaid: '11.17.2', dompurify: '3.5.0' }
const cwd = mkdtempSync(join(tmpdir(), 'faultline-mermaid-'))
const load = async (path: string) => (await import(pathToFileURL(join(cwd, 'node_modules', path)).href)).default
let mermaid: Mermaid

afterAll(() => rmSync(cwd, { recursive: true, force: true }))

beforeAll(async () => {
  writeFileSync(join(cwd, 'package.json'), JSON.stringify({ private: true, dependencies }))
  execFileSync('npm', ['install', '--prefer-offline', '--ignore-scripts', '--no-audit', '--no-fund'], { cwd })
  mermaid = await load('mermaid/dist/mermaid.core.mjs')
  const DOMPurify = await load('dompurify/dist/purify.es.mjs')
  // Mermaid's HTML sanitiser needs a browser. The parsed text contains no HTML, so stub it.
  Object.assign(DOMPurify, { addHook: () => {}, sanitize: (text: string) => text })
  // Diagram types are registered by the first parse.
  await mermaid.parse('sequenceDiagram\na->>b: x')
})

async function parsed(text: string): Promise<Database> {
  const { db, type } = await mermaid.mermaidAPI.getDiagramFromText(text)
  expect(type).toBe('sequence')
  return db
}

/** Decodes Mermaid's entity placeholders, as its renderer does. */
const shownAs = (text: string): string =>
  text.replaceAll(/ﬂ°°(\d+)¶ß/g, (_, code: string) => String.fromCodePoint(Number(code)))

/** Returns the notes and arrows by kind, with their lane names. */
async function readBack(text: string) {
  const db = await parsed(text)
  const names = new Map([...db.getActors()].map(([id, { description }]) => [id, shownAs(description)]))
  const kinds = new Map(Object.entries(db.LINETYPE).map(([name, number]) => [number, name]))
  return db.getMessages().map(({ type, from, to, message }) => {
    const ends = [from, to].map((id) => names.get(id ?? '') ?? '')
    return `${kinds.get(type)} ${ends.join(' ')}: ${shownAs(String(message ?? ''))}`
  })
}

describe('a Mermaid diagram', () => {
  it('has an arrow for each delivery, call and answer, and a note for what changes', async () => {
    const read = await readBack(toMermaid(impatientParticipant).text)
    expect(read.slice(0, 4)).toEqual([
      'SOLID client1 coordinator: @1 commit',
      'ACTIVE_START client1 : ',
      'NOTE coordinator coordinator: op ∅→client1#1',
      'SOLID coordinator participant1: @2 m1 prepare',
    ])
    expect(read).toContain('NOTE participant2 participant2: @4 timeout [decision] at participant2')
    expect(read).toContain('DOTTED coordinator client1: = ok')
    expect(read).toContain('NOTE client1 participant2: in flight: m6 decide(commit) coordinator → participant2')
  })

  it('draws what is lost with a cross, and faults as notes', async () => {
    const read = await readBack(toMermaid(fixtures['failover-loses-write']!).text)
    expect(read.filter((line) => line.startsWith('SOLID_CROSS'))).toEqual([
      'SOLID_CROSS node1 node2: @2 m1 append(term 1, entry {term 1, key x, value 1}) LOST',
    ])
    expect(read).toContain('NOTE client1 client2: @6 FAULT partition node1 ░ node2 node3')
    expect(read).toContain('NOTE client1 client2: @10 the partition heals')
  })

  it('closes the loop of a lasso', async () => {
    const read = (start: number) => readBack(toMermaid(lostCallLasso(start)).text)
    expect((await read(1)).join('\n')).toMatch(/LOOP_START {2}: .*\nSOLID_CROSS a b: @2 .*\nLOOP_END/)
    expect(toMermaid(lostCallLasso(1)).text).toContain('loop forever#58; step 2\n')
    const still = await read(2)
    expect(still.join('\n')).not.toContain('LOOP')
    expect(still).toContain('NOTE a b: ✗ it stays in this state forever')
  })

  it('shows hostile names and values as text, not syntax', async () => {
    const { text } = toMermaid(hostile)
    const db = await parsed(text)
    const names = [...db.getActors().values()].map(({ description }) => shownAs(description))
    expect(names.sort()).toEqual([...hostile.nodes.map(({ id }) => id), ...hostile.clients].map(escapeInvisible).sort())
    const notes = db.getMessages().map(({ message }) => shownAs(String(message ?? '')))
    for (const sentence of HOSTILE) expect(notes).toContain(escapeInvisible(sentence))
    expect(text).not.toMatch(/<|&|\$\$/)
    expect(text).toMatch(/^(?:[^\p{Cc}\p{Cf}\p{Cs}]|\n)*$/u)
  })

  it('parses for every trace, with every text intact', async () => {
    await fc.assert(
      fc.property(arbitraryTrace, async (trace) => {
        const { text } = toMermaid(trace)
        const drawn = text.split('\n').filter((line) => /^ {2}\S+(->>|-->>|-x)\S+: /.test(line)).length
        const read = await readBack(text)
        expect(read.filter((line) => /^(SOLID|DOTTED|SOLID_CROSS) /.test(line))).toHaveLength(drawn)
      }),
      { numRuns: tries(25, 500) },
    )
  })

  it('preserves any displayable text', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'binary', minLength: 1, maxLength: 12 }), async (word) => {
        const [line] = await readBack(`sequenceDiagram\na->>b: @1 ${mermaidText(word)}.`)
        expect(line).toBe(`SOLID a b: @1 ${escapeInvisible(word)}.`)
      }),
      { numRuns: tries(60, 2000) },
    )
  })

  it('lists its losses, also in its comments', () => {
    const { text, losses } = toMermaid(impatientParticipant)
    expect(losses[0]).toBe('when each message was sent: its arrow is drawn where it arrives or is lost')
    for (const loss of losses) expect(text).toContain(`%% lost: ${loss}\n`)
    expect(toMermaid(fixtures['failover-loses-write']!).losses).toContain('idle nodes and clients: client3')
  })
})
