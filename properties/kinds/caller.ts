/** Finds the caller of a function, so that a suite can record the file that defines it. */

type Function = Parameters<typeof Error.captureStackTrace>[1]

/** Returns the path or URL of the file that calls `callee`, or `null` if the stack trace does not show it. */
export function fileCalling(callee: Function): string | null {
  const holder: { stack?: string } = {}
  Error.captureStackTrace(holder, callee)
  const frame = holder.stack?.split('\n').find((line) => /^\s+at /.test(line)) ?? ''
  const location = /(?:^\s+at |\()(?:async )?((?:file:\/\/|\/|[A-Za-z]:[\\/])[^()]*?):\d+:\d+\)?$/.exec(frame)?.[1]
  return location?.replace(/\?.*$/, '') ?? null
}
