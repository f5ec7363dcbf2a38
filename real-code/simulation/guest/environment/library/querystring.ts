/** `node:querystring`, backed by Node's own. */
import { bridgeFunctions, hostModule } from './bridge.js'

const NAMES = ['decode', 'encode', 'escape', 'parse', 'stringify', 'unescape', 'unescapeBuffer']

export const querystringModule = bridgeFunctions(hostModule('querystring'), NAMES)
