/** Tries the commands that a report suggests, before it prints them. */
export { type FaultTrials, settingOf, trySuggestedFaults } from './check-trials.js'
