/** Site priority: on equal timestamps the first leader wins, not the last. It is the base with the leaders renamed. */
import { suite, vocabularyOf } from 'faultline'
import { multiLeader } from 'faultline/models/multi-leader'
import { propertiesOf } from 'faultline/properties'

const { variant } = vocabularyOf(multiLeader)

const sitePriority = variant(multiLeader, 'site-priority', (original) => ({
  rules: { isLater: (a, b) => (a.clock === b.clock && a.by !== b.by ? a.by < b.by : original.rules.isLater(a, b)) },
}))

export const checks = suite(sitePriority, propertiesOf(multiLeader))
