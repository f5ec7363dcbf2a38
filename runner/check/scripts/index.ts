/** The jobs that follow a script and search on from it, for `check` and `exhaust`. */
export {
  continueInPool,
  type FollowedScript,
  followInPool,
  type ScriptContext,
  type ScriptPlan,
  scriptPlan,
} from './jobs.js'
