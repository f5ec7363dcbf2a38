/** The declaration of a log's format. */
export {
  type LogFormat,
  type LogLine,
  type LogOptions,
  type LogStart,
  logFormat,
  type MachineLogLine,
} from './format.js'
