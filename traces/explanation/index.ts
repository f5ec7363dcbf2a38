/** Structured explanations. */
export { citationLead, partsToProse } from './prose.js'
export { sentencesOf } from './read.js'
export {
  type CausePhrase,
  citedSteps,
  citeStep,
  type ExplanationSentence,
  explanationFields,
  isStepCitation,
  literalExplanation,
  mapLiteralText,
  partsToText,
  partToText,
  type SentencePart,
  type StepCitation,
  type TraceExplanation,
} from './sentence.js'
export { summaryOf } from './summary.js'
