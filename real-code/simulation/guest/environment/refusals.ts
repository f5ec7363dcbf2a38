/** Refusal of APIs that are not simulated. */
import { running } from './running.js'
import { captureFrames } from './stack.js'

/** Records the refusal with the host before throwing, because the program may catch the error. */
export function refuseUse(message: string, module?: string, isUnsimulated = module !== undefined): never {
  running.host.refuse({ message, module, isUnsimulated, frames: captureFrames() })
  throw new Error(message)
}

export function refuseNative(message: string, module?: string): never {
  running.host.refuse({ message, module, isUnsimulated: true, isNative: true, frames: captureFrames() })
  throw new Error(message)
}

export function refuseUnbundled(module: string): never {
  const message = `${module} is not in the bundle, since the bundler did not see its name`
  running.host.refuse({ message, module, isUnsimulated: true, isUnbundled: true, frames: captureFrames() })
  throw new Error(message)
}

/** `path` names the API, as in `net.connect`. */
export const refuseApi = (path: string, module?: string): never => refuseUse(`${path} is not simulated`, module, true)

/** A function or class that may be imported, passed around and subclassed, but not called. */
export function createRefusingStub(path: string, module?: string): () => never {
  // biome-ignore lint/complexity/useArrowFunction: an arrow function cannot be subclassed
  const stub = function () {
    return refuseApi(path, module)
  }
  return Object.defineProperty(stub, 'name', { value: path.slice(path.lastIndexOf('.') + 1) })
}
