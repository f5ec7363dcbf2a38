/** The part of fast-check that `withDefaultSettings` needs. Passing the whole module would keep all of it in the playground's bundle. */
import { configureGlobal, readConfigureGlobal, resetConfigureGlobal } from 'fast-check'

export const FAST_CHECK_SETTINGS = { configureGlobal, readConfigureGlobal, resetConfigureGlobal }
