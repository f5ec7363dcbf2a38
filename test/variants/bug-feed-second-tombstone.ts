/** A leader that has a tombstone for a key ignores every other one, although that may delete a different sibling. */
import { suite, vocabularyOf } from 'faultline'
import { changeFeed } from 'faultline/models/change-feed'
import { propertiesOf } from 'faultline/properties'

const { variant } = vocabularyOf(changeFeed)

const secondTombstone = variant(changeFeed, 'second-tombstone', {
  rules: {
    isValid: ({ value, by }, stored, self) =>
      by === self || value !== null || stored.every((old) => old.value !== null),
  },
})

export const checks = suite(secondTombstone, propertiesOf(changeFeed))
