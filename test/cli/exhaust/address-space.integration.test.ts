/**
 * Searches under `ulimit -v`, which only Linux enforces.
 * @module-tag long
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { describe, expect, test } from 'vitest'
import { folder, run } from '../run.js'

const built = (path: string) => new URL(`../../../dist/${path}`, import.meta.url)
const MAIN = fileURLToPath(built('cli/main.js'))

const limited = (args: string[], cwd = folder()) =>
  run('sh', ['-c', 'ulimit -v 4000000 && exec "$@"', 'sh', process.execPath, ...args], { cwd })

describe.runIf(process.platform === 'linux')('with 4 GB of address space', () => {
  test('an audit of a small file gets its verdict', async () => {
    const cwd = folder()
    writeFileSync(join(cwd, 'postgresql.conf'), 'synchronous_commit = off\n')
    const { code, stdout, stderr } = await limited(
      [MAIN, 'audit', 'postgresql.conf', '--require', 'survives-restart'],
      cwd,
    )
    expect(stdout, stderr).toContain('survives-restart')
    expect(code).toBe(1)
  })

  test('a small search completes, whatever the number of workers', async () => {
    const { stdout } = await limited([
      MAIN,
      'exhaust',
      'specs/two-phase-commit',
      '--config',
      'six',
      '--workers',
      '8',
      '--json',
    ])
    expect(JSON.parse(stdout)).toMatchObject({ verdict: 'valid', distinct: 50_816 })
  })

  test('a search that outgrows its memory is unknown', async () => {
    const { code, stdout } = await limited([
      MAIN,
      'exhaust',
      'raft',
      '--config',
      'crashes',
      '--property',
      'election safety',
    ])
    expect(stdout).toContain('unknown: out of memory')
    expect(code).toBe(2)
  })

  test('the library either searches, or names the flag that it needs', async () => {
    const script = `
      const { exhaust } = await import(${JSON.stringify(built('api/index.js'))})
      const { verdict, properties } = await exhaust('idempotent-sink')
      console.log(verdict, properties[0].reason ?? '')`
    const program = ['--input-type=module', '-e', script]
    // Recent versions of Node set the flag themselves.
    expect((await limited(program)).stdout).toMatch(/^unknown out of memory: .*--disable-wasm-trap-handler|^valid/)
    expect((await limited(['--disable-wasm-trap-handler', ...program])).stdout).toMatch(/^valid/)
  })
})
