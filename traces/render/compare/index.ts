/** Renders the comparison of two runs. */
export { divergenceSentence, divergenceView, renderDivergence } from './comparison.js'
export { differenceSentence } from './sentence.js'
