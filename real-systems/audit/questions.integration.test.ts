import { describe, expect, it } from 'vitest'
import { configWith } from '../../kernel/vocabulary/fields.js'
import { catalogue } from '../../properties/index.js'
import { propertiesFor } from '../../properties/kinds/index.js'
import { changedSetup, changesFor, isVersionAtLeast, setupOf, systems } from './index.js'

describe.each(systems.map((system) => ({ system, name: system.name })))('$name', ({ system }) => {
  const { versions, settings, promises } = system
  const known = [...new Set(Object.values(settings).flatMap(({ defaults }) => defaults.map(([since]) => since)))]

  it.each([versions.oldest, ...known.filter((version) => isVersionAtLeast(version, versions.oldest)), versions.newest])(
    'every question names a valid configuration and property of its model, in %s',
    (version) => {
      const setup = setupOf(system, version, [], system.example)
      for (const promise of promises) {
        for (const change of [{ settings: {} }, ...changesFor(setup, promise)]) {
          const after = changedSetup(setup, change)
          const question = promise.question(after.values, after.version)
          if (typeof question === 'string') continue
          const suite = catalogue.find(({ protocol }) => protocol.name === question.protocol)!
          const { name, definition } = suite.protocol
          const config = configWith(name, definition, question.config)
          const names = propertiesFor(suite, config).map((property) => property.name)
          expect(names).toContain(question.property)
          if (question.reached !== undefined) expect(names).toContain(question.reached)
        }
      }
    },
  )

  it('names every setting that a promise depends on, and uses each', () => {
    const used = new Set(promises.flatMap((promise) => promise.settings))
    expect([...used].sort()).toEqual(Object.keys(settings).sort())
  })

  it('proposes only values that the system accepts', () => {
    for (const { kind, proposed = [], defaults } of Object.values(settings))
      for (const value of [...proposed, ...defaults.map(([, each]) => each)])
        expect(kind.read(String(value))).toBe(value)
  })
})
