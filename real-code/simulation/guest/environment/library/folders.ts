/** The folders that a program creates, as for uploads. They exist only in the memory of its node, and stay empty. */
import type { FileEntry } from '../boundary.js'
import { PROJECT_MOUNT, perNode, running } from '../core.js'
import { throwFileError } from './file-reads.js'

const LOG_FOLDER = /(^|[/._-])logs?([/._-]|$)|^\.?\/?$/

const createdFolders = perNode(() => new Set<string>())

/** The project is both the working directory and the location of its modules. The key ends with a slash. */
function keyOf(path: string): string {
  const key = `${require('./path.js').pathModule.resolve(path)}/`
  return key.startsWith(`${PROJECT_MOUNT}/`) ? key.slice(PROJECT_MOUNT.length) : key
}

/** Also finds the ancestors of a created folder. */
export function findCreatedFolder(path: string): FileEntry | undefined {
  if (createdFolders().size === 0) return undefined
  const key = keyOf(path)
  const names = [...createdFolders()].flatMap((each) =>
    each.startsWith(key) ? each.slice(key.length).split('/', 1) : [],
  )
  return names.length === 0 ? undefined : { kind: 'folder', names: [...new Set(names)].filter(Boolean).sort() }
}

/** Like Node, it returns a path only if a recursive call has created something. */
export function createFolder(path: string, options?: { readonly recursive?: boolean }): string | undefined {
  const kind = (findCreatedFolder(path) ?? running.host.readFile(path))?.kind
  if (kind === 'folder' && options?.recursive) return undefined
  if (kind === 'folder' || kind === 'file') throwFileError('EEXIST', 'mkdir', path)
  createdFolders().add(keyOf(path))
  if (options?.recursive) return path
  // Without `recursive`, creating a folder may be a way to take a lock.
  if (!LOG_FOLDER.test(path))
    running.host.noteAssumption(
      'a folder that the program creates is seen only by its own node, and is lost in a crash',
    )
  return undefined
}
