/** The contract alone catches each planted bug that the suite assigns to a lemma, and rejects a store that never responds. */
import { expect, test } from 'vitest'
import { protocolChecker } from '../../../explore/exhaustive/model/protocol-instance.js'
import { isSafety } from '../../../kernel/base/property-kinds/index.js'
import { dynamoStore, next, variant } from '../../../models/dynamo-store/index.js'
import { runAndRelease } from '../../../test/searches/release.js'
import { sample } from '../../../test/suites/sampling.js'
import { expectationIn } from '../../internal.js'
import { propertiesFor } from '../../kinds/index.js'
import { dynamoStoreSuite } from './suite.js'

const contractIn = (config: string) => propertiesFor(dynamoStoreSuite, config).filter(({ lemma }) => !lemma)

function violatedPromises(bug: string, config: string): string[] {
  const { protocol } = dynamoStoreSuite.variants.find((each) => each.protocol.variant === bug)!
  const { findings } = runAndRelease(
    protocolChecker(protocol, contractIn(config).filter(isSafety), { system: { config } }),
  )
  return findings.flatMap(({ property, length }) => (length === undefined ? [] : property))
}

test.each([
  ['hints-in-memory', 'cart-hints-lost-disk', 'no acknowledged addition is lost'],
  ['hint-deleted-when-sent', 'cart-hints-lost-disk', 'no acknowledged addition is lost'],
  ['no-context', 'register', 'linearizable'],
])('the contract rejects %s in %s', (bug, config, property) => {
  expect(violatedPromises(bug, config)).toContain(property)
})

test.each(['no-epochs', 'epoch-from-copy'])('the contract rejects %s', (bug) => {
  expect(violatedPromises(bug, 'register-lost-disk')).toEqual(['a read misses only overwritten writes'])
})

test('the contract has a witness that a store without acknowledgements misses', () => {
  const silent = variant(dynamoStore, 'silent', {
    node: { receive: { stored: (state) => next(state) } },
  })
  const { reached } = sample(dynamoStoreSuite, { config: 'cart-of-two', runs: 20 }, silent)
  const missed = contractIn('cart-of-two').filter((each) => !isSafety(each) && !reached.has(each.name))
  expect(missed.map(({ name }) => name)).toContain('a write is acknowledged')
})

test.each([
  [1, 'undeclared'],
  [2, 'holds'],
])('with W = 2 of 2 and a lost disk, the expectation of a removal under R = %i is %s', (readQuorum, type) => {
  const removal = dynamoStoreSuite.properties.find(({ title }) => title === 'a removed item never reappears')!
  const clients = [[{ f: 'add', value: 'milk' }, { f: 'remove', value: 'milk' }, { f: 'read' }]]
  const config = { nodes: 2, homes: 2, readQuorum, clients, faults: { crash: 1, restart: 1, wipe: 1 } }
  expect(expectationIn(dynamoStoreSuite, removal, config)).toEqual({ type })
})
