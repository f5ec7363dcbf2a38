/** Finds the secrets of a model that Faultline's loader does not import: a test runner has, or only its trace is shown. */
import { rememberEnvironment } from '../../kernel/base/secrets/index.js'
import { rememberSecretsInImports } from '../../kernel/user-code/source/index.js'

export async function rememberSecretsOfModel(file: string): Promise<void> {
  const { resolveLocal } = await import('../compiler/resolve.js')
  rememberEnvironment()
  rememberSecretsInImports(file, { resolveImport: resolveLocal, includesPrograms: true })
}
