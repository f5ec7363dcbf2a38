/** Locates the public histories, which belong to other projects and are not part of this repository. */
import { existsSync } from 'node:fs'
import { resolve } from 'node:path'

const configured = process.env.FAULTLINE_CONFORMANCE_DATA

export const data = resolve(import.meta.dirname, '../..', configured || '../shared/data')

/** The only case in which conformance tests are skipped. A misconfigured or incomplete folder fails them. */
export const isDataAbsent = !configured && !existsSync(data)

export const NO_DATA_NOTICE = `NOT RUN: conformance tests. There are no public histories at ${data}; set FAULTLINE_CONFORMANCE_DATA.`
