/** The part of the environment that the library imports. It is evaluated once, and shared by all nodes. */
export { PROJECT_MOUNT } from './boundary.js'
export { isReadByUser } from './caller-log.js'
export { markConstructed } from './engine-errors.js'
export { fillRandom, viewBytes } from './random.js'
export { createRefusingStub, refuseApi, refuseNative, refuseUse } from './refusals.js'
export { perNode, running } from './running.js'
export { callingPackage, captureFrames, getCallSites, isCalledByUser } from './stack.js'
export { addStandIn, addStandIns, completeClass, copyData, globalStandIn, lazyMember } from './stand-ins.js'
export { STANDING_NOTES } from './standing-notes.js'
export {
  afterMicrotasks,
  atEndOfStep,
  bindContext,
  enterStore,
  expectFunction,
  nextTick,
  runInContext,
  runTask,
} from './tasks.js'
export { finishInPool, TIMER_FUNCTIONS } from './timers.js'
