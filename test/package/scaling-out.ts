/** Runs the commands of docs/topics/scaling-out.md word for word in a project with the installed package. */
import { existsSync, mkdirSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { blocks, read } from '../cli/docs-project.js'
import { LONG, run } from '../cli/run.js'

const PAGE = 'docs/topics/scaling-out.md'

const register = (value: number): string =>
  [
    { process: 0, type: 'invoke', f: 'write', value: 1 },
    { process: 0, type: 'ok', f: 'write', value: 1 },
    { process: 1, type: 'invoke', f: 'read' },
    { process: 1, type: 'ok', f: 'read', value },
  ]
    .map((event) => `${JSON.stringify(event)}\n`)
    .join('')

/** `cwd` is a new folder below the one in which the package is installed. */
export async function followScalingOut(cwd: string): Promise<void> {
  const sh = async (command: string, env: Record<string, string> = {}) => {
    const ended = await run('sh', ['-ec', command], { cwd, env: { NO_COLOR: '1', ...env }, ...LONG })
    expect(ended.code, `${command}\n${ended.stderr}`).toBe(0)
    return ended
  }
  mkdirSync(join(cwd, 'histories'), { recursive: true })
  writeFileSync(join(cwd, 'model.ts'), read('cli/init/template/model.ts'))
  for (const name of ['a', 'b', 'c']) writeFileSync(join(cwd, `histories/${name}.jsonl`), register(1))
  const [checks, histories] = blocks(PAGE, 'sh')
  const [workflow, job] = blocks(PAGE, 'yaml')

  const merged = await sh(checks!)
  expect(merged.stderr).toContain(blocks(PAGE, 'text')[0]!)
  expect(merged.stdout).toContain('1 of 1 planted bug caught')
  expect(existsSync(join(cwd, 'report/index.html'))).toBe(true)

  // One shard of the workflow and one of the Job replace those above, so that each shard is not run three times.
  const [shard, merge] = [...workflow!.matchAll(/- run: (npx .*)/g)].map(([, command]) => command!)
  const count = JSON.parse(/shard: (\[.*\])/.exec(workflow!)![1]!).length
  await sh('rm -r report shards/2.json shards/3.json; mkdir shards/shard-2')
  await sh(shard!.replace(/\$\{\{ matrix\.shard \}\}/, '2').replace(/\$\{\{ strategy\.job-total \}\}/, count))
  renameSync(join(cwd, 'shard.json'), join(cwd, 'shards/shard-2/shard.json'))
  await sh(/- \|\n([\s\S]*?)\n +volumeMounts/.exec(job!)![1]!, { JOB_COMPLETION_INDEX: '2' })
  const report = (text: string): string => text.split('planted bug caught')[0]!
  expect(report((await sh(merge!)).stdout)).toBe(report(merged.stdout))

  expect((await sh(histories!)).stdout.match(/linearizable/g)).toHaveLength(3)
  expect(existsSync(join(cwd, 'histories.html'))).toBe(true)
}
