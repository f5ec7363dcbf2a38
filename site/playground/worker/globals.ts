/** Provides the globals that the runner's modules use when they load. Import it first. */

// Browsers hide this class from pages without special headers. No memory is shared here, since there is one thread.
globalThis.SharedArrayBuffer ??= ArrayBuffer as never
