import { pgBossSuite } from './pg-boss-suite.mjs'

export const checks = await pgBossSuite('pg-boss-old')
