/**
 * Prose about the shipped models and the systems that they cite. It is kept apart from the models and their suites, which
 * workers load, pages embed, and variants inherit from.
 */
import { catalogue } from '../../properties/index.js'
import type { Suite } from '../../properties/kinds/index.js'
import { consensusDescriptions } from './consensus.js'
import type { Description, Descriptions } from './description.js'
import { multiWriterDescriptions } from './multi-writer.js'
import { pipelinesDescriptions } from './pipelines.js'
import { primaryBackupDescriptions } from './primary-backup.js'
import { SYSTEM_DESIGNS, type SystemDesign } from './system-designs.js'
import { transactionsDescriptions } from './transactions.js'

export type { Description } from './description.js'
export { designsOfSystem, SYSTEM_DESIGNS, type SystemDesign } from './system-designs.js'

export const DESCRIPTIONS: Descriptions = {
  ...consensusDescriptions,
  ...multiWriterDescriptions,
  ...pipelinesDescriptions,
  ...primaryBackupDescriptions,
  ...transactionsDescriptions,
}

/** A variant or a copy keeps the name of its base, but may have changed whatever is said about that. */
export const isCatalogueSuite = (suite: Suite): boolean => catalogue.includes(suite)

export const descriptionOf = (suite: Suite): Description | undefined =>
  isCatalogueSuite(suite) ? DESCRIPTIONS[suite.protocol.name] : undefined

export const designsIn = (suite: Suite): SystemDesign[] =>
  isCatalogueSuite(suite) ? SYSTEM_DESIGNS.filter(({ model }) => model === suite.protocol.name) : []
