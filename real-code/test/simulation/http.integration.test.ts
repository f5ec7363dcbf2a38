/** Compares the simulated `node:http` and `fetch` with Node's own, on the same handlers. */
import { describe, expect, test } from 'vitest'
import { Sandbox } from '../../simulation/sandbox/sandbox.js'
import { programPath, runInNode, runMethod } from './sandbox-driver.js'

describe.each(['http-exchanges.mjs', 'http-connections.mjs', 'http-fetch.mjs'])('%s', (name) => {
  const file = programPath(name)
  const sandbox = new Sandbox(file)

  test.each(Object.entries(runInNode(file)))('%s goes as in Node', (method, { value }) => {
    const outcome = runMethod(sandbox, method)
    expect([outcome.value, outcome.error, outcome.uncaught]).toEqual([value, undefined, undefined])
  })
})
