/** Limits on audited input, and the error for input that cannot be read. */

/** Invalid or unreadable configuration. The message gives the cause and the place, and never quotes a whole line. */
export class SettingsError extends Error {
  override readonly name = 'SettingsError'
}

export const INPUT_LIMITS = {
  fileBytes: 4 * 2 ** 20,
  fileLines: 100_000,
  /** Characters per line, in line-oriented formats. */
  lineLength: 32_768,
  nesting: 100,
  /** Values in one file after expanding aliases and references. */
  nodes: 500_000,
  files: 20_000,
  subjects: 20_000,
} as const

export const nestingError = (file: string, line: number): SettingsError =>
  new SettingsError(`expected at most ${INPUT_LIMITS.nesting} levels of nesting, got more or a cycle (${file}:${line})`)

export function catchSettingsError<T>(action: () => T): T | SettingsError {
  try {
    return action()
  } catch (error) {
    if (error instanceof SettingsError) return error
    throw error
  }
}

/** Returns undefined instead of throwing a `SettingsError`. */
export function catchUnreadable<T>(open: () => T): T | undefined {
  const result = catchSettingsError(open)
  return result instanceof SettingsError ? undefined : result
}
