/** Selects what a history page shows. */
export { pageFileOf } from './history-file.js'
export { briefSentences, truncateForPage } from './sentences.js'
