/** Evaluates a model's files once more, so that their module-level values are as if no handler had run. */
import { readSourceText } from '../../kernel/user-code/source/index.js'
import type { Suite } from '../../properties/kinds/index.js'
import { currentHost } from '../host/index.js'
import { currentEnvironment } from '../platform/environment.js'
import { findExportedSuites } from './exported-suites.js'
import type { ProtocolReference } from './find-protocol.js'

/** A shipped suite has no file. That of a suite which was passed as an object may be the very program or test that makes the check. */
export const hasFileToCopy = ({ file }: ProtocolReference): boolean =>
  file !== null && currentEnvironment().inMemory?.file !== file

/** Throws if the files cannot be evaluated twice, as with top-level `await`. */
export async function freshCopyOf({ file, suite }: ProtocolReference): Promise<Suite | undefined> {
  const exported = await currentHost().files.importInstrumented(file!, (path) => ({ text: readSourceText(path)! }))
  return findExportedSuites(exported).suites.get(suite)
}
