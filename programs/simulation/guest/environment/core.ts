/** The part of the environment that the library imports. It is evaluated once, and shared by all nodes. */
export { markConstructed } from './engine-errors.js'
export { fillRandom, viewBytes } from './random.js'
export { createRefusingStub, refuseApi, refuseUse } from './refusals.js'
export { perNode, running } from './running.js'
export { callingPackage, captureFrames, isCalledByUser } from './stack.js'
export { addStandIns, copyData, lazyMember } from './stand-ins.js'
export { afterMicrotasks, bindContext, expectFunction, nextTick, runInContext, runTask } from './tasks.js'
export { finishInPool, TIMER_FUNCTIONS } from './timers.js'
