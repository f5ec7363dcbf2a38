/** Runs a command as shards and as a whole, for tests that compare the two. */
import { cpSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { type Ended, faultline, filesIn, folder, model, quickly } from './run.js'

/** Creates a project folder with copies of test models, so that its paths differ from those of every other. */
export function projectWith(...models: readonly string[]): string {
  const cwd = folder()
  writeFileSync(join(cwd, 'package.json'), '{"type":"module"}')
  for (const name of models) cpSync(model(name), join(cwd, name))
  return cwd
}

/** Runs every shard of `command` in `cwd`, and saves their results in a new folder as `1.json`, `2.json`, … */
export async function runShards(command: string, count: number, cwd: string) {
  const results = folder()
  const shards: Ended[] = []
  for (let index = 1; index <= count; index++) {
    const ended = await quickly(`${command} --shard ${index}/${count} --json`, { cwd })
    expect(ended.stdout, ended.stderr).not.toBe('')
    writeFileSync(join(results, `${index}.json`), ended.stdout)
    shards.push(ended)
  }
  return { results, shards }
}

/** Pages omit the source of a model that is newer than its import. */
const COPY = { recursive: true, preserveTimestamps: true }

const withoutTimings = (text: string): string =>
  text.replaceAll(/"(seconds|memoHitRate)": [\d.e-]+/g, '"$1": 0').replaceAll(/[\d.]+ m?s\b/g, '0 s')

/** Returns everything that a user can observe of a command, and then restores the folder. */
export async function observe(command: string, cwd: string) {
  const before = folder()
  cpSync(cwd, before, COPY)
  // Pages profile the model's calls, which misses functions that earlier runs in this process had V8 inline.
  const { code, stdout, stderr } = await (command.includes('--report') ? faultline : quickly)(command, { cwd })
  // Stored witnesses only shorten a later check, and shards do not use them.
  const files = Object.fromEntries(Object.entries(filesIn(cwd)).filter(([name]) => !name.includes('/witnesses/')))
  for (const name of readdirSync(cwd)) rmSync(join(cwd, name), { recursive: true })
  cpSync(before, cwd, COPY)
  // Stack traces name the worker or thread that ran the job.
  const errors = stderr.split('\n').filter((line) => !/^verbose: |^warning: merge executes|^\s+at /.test(line))
  return { report: { code, stdout: withoutTimings(stdout), errors, files }, stderr }
}
