/** Recognises the packages that keep pools of connections. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'

/** Whether the description of the package in `folder` says so. */
export function isPoolPackage(folder: string): boolean {
  try {
    const { description } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
    return /\b(connections?|resource|database)[ -]pool/i.test(description)
  } catch {
    return false
  }
}
