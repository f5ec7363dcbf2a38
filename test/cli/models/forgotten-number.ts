/** A leader forgets the number of its last write in a crash, and so uses it again. */
import { suite, vocabularyOf } from 'faultline'
import { multiLeader } from 'faultline/models/multi-leader'
import { propertiesOf } from 'faultline/properties'

const forgetful = vocabularyOf(multiLeader).variant(multiLeader, 'volatile', ({ leader }) => ({
  leader: { durable: leader.durable.filter((field) => field !== 'number') },
}))
const properties = propertiesOf(multiLeader)

export const checks = suite(forgetful, properties, {
  waived: Object.fromEntries(
    properties.flatMap(({ name, lemma }) => (lemma ? [[name, 'only the contract is tested']] : [])),
  ),
})
