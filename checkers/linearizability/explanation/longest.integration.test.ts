import { describe, expect, test } from 'vitest'
import { tries } from '../../../test/harness/thorough.js'
import { sequential } from '../../sequential-consistency/sequential.js'
import { linearizable } from '../linearizable.js'
import { isLegalPrefix, type Level, longest } from '../testing/definition.js'
import { disagreement } from '../testing/disagreement.js'
import { eventsOfObject, Histories } from '../testing/histories.js'
import { referenceObjects } from '../testing/objects.js'
import { specificationFor } from '../testing/specification-for.js'

const samples = tries(200, 10_000)

describe.each(referenceObjects)('$name', (naive) => {
  test.each<[Level, typeof linearizable]>([
    ['linearizable', linearizable],
    ['sequential', sequential],
  ])('the reported longest order has the maximum length by the definition (%s)', (level, checkerOf) => {
    const checker = checkerOf(specificationFor(naive.name))
    let bad = 0
    for (let i = 0; i < samples; i += 1) {
      const shape = { operationsMax: 6, unique: i % 2 === 0, lostPercent: 25 }
      const history = new Histories(naive, shape, `longest ${naive.name} ${i}`).next()
      const { evidence } = checker.check(history)
      if (!evidence || !('prefixes' in evidence)) continue
      bad += 1
      const part = eventsOfObject(history, evidence.key)
      const [{ order }] = evidence.prefixes as [(typeof evidence.prefixes)[0]]
      const expected = longest(part, naive, level)
      if (!evidence.areLongest || order.length !== expected) throw disagreement(part, expected, order.length)
      if (evidence.among - evidence.silent < order.length) throw disagreement(part, 'fewer', evidence.among)
      for (const each of evidence.prefixes) {
        const positions = each.order.map(({ invoked }) => history[invoked]!)
        if (!isLegalPrefix(part, naive, positions, level))
          throw disagreement(part, 'a right order', each.order.map(({ text }) => text).join())
      }
    }
    expect(bad).toBeGreaterThan(samples / 10)
  })
})
