/** The stepper: answers an interactive page's queries about a suite. It has no I/O, so it also runs in a browser. */
export { defaultSettingOf, explorationClockOf, settingOfTrace } from './offer.js'
export { type StepperContext, stepperOf } from './stepper.js'
export { expectPath, expectSetting, StepperRequestError } from './validation.js'
