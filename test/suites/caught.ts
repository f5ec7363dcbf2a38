/** Checks that a suite notices a faulty variant of its protocol. */
import { expect } from 'vitest'
import { searchOf } from '../../explore/exhaustive/index.js'
import type { AnyProtocol } from '../../kernel/index.js'
import { expectationOf, propertiesFor, type Suite } from '../../properties/kinds/index.js'

/** A tenth of the states that a default `check` searches. */
const STATES = 20_000

/** The property is expected to hold in the configuration, and a breadth-first search of the mutant violates it. */
export function expectCaught(suite: Suite, mutant: object, config: string, name: string): void {
  const property = propertiesFor(suite, config).find((each) => each.name === name)!
  expect(expectationOf(property, config)).toBe('holds')
  const search = searchOf(mutant as AnyProtocol, [property], { system: { config }, limits: { states: STATES } })
  const { findings } = search.run()
  search.release()
  expect(findings[0]!.length, `a violation of '${name}'`).toBeDefined()
}
