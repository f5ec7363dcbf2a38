/** Origin filtering: a batch leaves out the revisions that its receiver made. A full copy still has everything. */
import { suite, vocabularyOf } from 'faultline'
import { changeFeed } from 'faultline/models/change-feed'
import { propertiesOf } from 'faultline/properties'

const { variant } = vocabularyOf(changeFeed)

const noEcho = variant(changeFeed, 'no-echo', {
  rules: { served: (stored, { peer, isFullCopy }) => stored.filter(({ by }) => isFullCopy || by !== peer) },
})

export const checks = suite(noEcho, propertiesOf(changeFeed))
