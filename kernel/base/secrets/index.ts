/** Keeps secrets out of messages, histories and reports. Every command loads it, so it imports nothing else. */
export { secretsInEnvironment, secretsInSource } from './detect.js'
export {
  declareSecrets,
  rememberEnvironment,
  rememberSecretsIn,
  rememberSecretsInSource,
  takeNewSecrets,
} from './known.js'
export {
  describeWithWholeSecrets,
  holdsSecret,
  mapStrings,
  maskData,
  maskError,
  maskSource,
  maskText,
  maskWithoutNumbers,
} from './mask.js'
export { protocolNames, rememberProtocolNames } from './names.js'
export { createRedactor, percentDecoded, type Redactor, SUBSTRING_LENGTH_MIN } from './redactor.js'
export { isDistinctive, isSecret, MASK, PLAIN_VALUE } from './rule.js'
