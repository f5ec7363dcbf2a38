/** Follows the steps that an audit prints, on real servers. */
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs'
import { expect, onTestFinished } from 'vitest'
import { quickly } from '../../../test/cli/run.js'
import type { AdviceStep } from '../../audit/advice/index.js'
import type { AuditOutput } from '../../audit/command/result.js'
import { type ConfigurableServer, pollUntil, ServerGroup } from './process.js'

/** True if FAULTLINE_SERVERS, a list with commas, names an opt-in system. */
export const isServerEnabled = (name: string): boolean =>
  (process.env.FAULTLINE_SERVERS ?? '').split(',').includes(name)

export function createTestServers(): ServerGroup {
  const group = new ServerGroup()
  onTestFinished(() => group.dispose())
  return group
}

/** Returns the steps for a broken promise, after checking that the text report prints the same lines in the same order. */
export async function readAdvice(args: readonly string[], promise: string): Promise<readonly AdviceStep[]> {
  const command = ['audit', ...args, '--require', promise]
  const text = await quickly(command)
  expect(text.code, text.stdout + text.stderr).toBe(1)
  const { promises } = JSON.parse((await quickly([...command, '--json'])).stdout) as AuditOutput
  const steps = promises.find(({ name }) => name === promise)!.apply!
  expect(text.stdout.match(/(?<=^ {18}).*/gm)).toEqual(steps.flatMap(({ lines }) => lines))
  return steps
}

export async function expectPromiseKept(args: readonly string[], promise: string): Promise<void> {
  const { code, stdout, stderr } = await quickly(['audit', ...args, '--require', promise])
  expect(code, stdout + stderr).toBe(0)
}

export function applyEditStep({ line, lines }: AdviceStep, file: string): void {
  if (line === undefined) appendFileSync(file, `\n${lines.join('\n')}\n`)
  else
    writeFileSync(
      file,
      readFileSync(file, 'utf8')
        .split('\n')
        .toSpliced(line - 1, 1, ...lines)
        .join('\n'),
    )
}

/** Applies the edits and commands. Manual steps are left to the caller. */
export async function followAdvice(
  steps: readonly AdviceStep[],
  primary: ConfigurableServer,
  replicas: readonly ConfigurableServer[] = [],
): Promise<void> {
  for (const step of steps.filter(({ kind }) => kind !== 'manual'))
    for (const server of step.on === 'replicas' ? replicas : step.on === 'all' ? [primary, ...replicas] : [primary]) {
      if (step.kind === 'edit') applyEditStep(step, step.file ?? server.configFile)
      else await waitForOutput(server, step.lines.join('\n'), ...(step.until ?? []))
    }
}

/** Repeats commands until their output contains all expected strings. */
export const waitForOutput = (
  server: ConfigurableServer,
  commands: string,
  ...expected: readonly string[]
): Promise<void> =>
  pollUntil(`${expected.join(', ')} from ${commands}`, async () => {
    const output = await server.execute(commands)
    return expected.every((text) => output.includes(text))
  })
