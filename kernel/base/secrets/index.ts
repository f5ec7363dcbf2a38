/** Keeps secrets out of messages, histories and reports. Every command loads it, so it imports nothing else. */
export { isSecretSetting, secretsInSource } from './detect.js'
export {
  declareSecrets,
  knownSecrets,
  maskData,
  maskSource,
  maskText,
  rememberEnvironment,
  rememberSecretsIn,
  rememberSecretsInSource,
  setEnvironmentSecrets,
} from './known.js'
export {
  createRedactor,
  MASK,
  PLAIN_VALUE,
  percentDecoded,
  type Redactor,
  SUBSTRING_LENGTH_MIN,
  secretsInEnvironment,
} from './redactor.js'
