/** `node:path` with POSIX paths on every machine, and the root as the working directory. */
import type NodePath from 'node:path'
import { bridgeFunctions, callHost, hostModule } from './bridge.js'

const host = hostModule<typeof NodePath>('path')

function pathsOf(flavour: typeof NodePath, root: string) {
  const resolve = (...paths: string[]) => callHost(() => flavour.resolve(root, ...paths))
  return {
    ...bridgeFunctions(flavour, ['basename', 'dirname', 'extname', 'format', 'isAbsolute', 'join', 'normalize']),
    ...bridgeFunctions(flavour, ['matchesGlob', 'parse']),
    resolve,
    relative: (from: string, to: string) => flavour.relative(resolve(from), resolve(to)),
    toNamespacedPath: (path: string) => (flavour === host.posix ? path : flavour.toNamespacedPath(resolve(path))),
    sep: flavour.sep,
    delimiter: flavour.delimiter,
  }
}

const flavours = { posix: pathsOf(host.posix, '/'), win32: pathsOf(host.win32, '\\') }

export const pathModule = Object.assign(flavours.posix, flavours)
export const win32PathModule = Object.assign(flavours.win32, flavours)
