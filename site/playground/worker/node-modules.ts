/** The functions of Node's modules that the runner calls in a browser. The build makes every other one throw. */
export { basename, dirname, isAbsolute, join, relative, resolve } from 'pathe'
export { createHash } from '../../../cli/pages/portable-crypto.js'

const environmentData = new Map<unknown, unknown>()

export const threadId = 0
export const getEnvironmentData = (key: unknown): unknown => environmentData.get(key)
export const setEnvironmentData = (key: unknown, value: unknown): void => void environmentData.set(key, value)
