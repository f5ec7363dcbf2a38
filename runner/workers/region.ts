/** Gives the command line one time zone and one locale on every machine, so that neither can decide a verdict. */
import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads'
import { fixLocale } from '../../kernel/guards/index.js'

const IS_FIXED = 'faultline.isRegionFixed'

/** Call it in the main thread, before a model loads. Threads share the time zone, and adapters inherit it. */
export function fixRegion(): void {
  process.env.TZ = 'UTC'
  setEnvironmentData(IS_FIXED, true)
  fixLocale()
}

/** A worker must load a model as the main thread did. */
export function inheritRegion(): void {
  if (getEnvironmentData(IS_FIXED) === true) fixLocale()
}
