/** The worker's own scripts. It cannot fetch any, so it gets their texts from the page and imports them as blobs. */
import { registerScript } from './stack-frames.js'

export type ScriptUrls = Readonly<Record<'immutable' | 'runner', string>>

export const urlOf = (code: string): string => URL.createObjectURL(new Blob([code], { type: 'text/javascript' }))

/** Tells the guards which scripts are Faultline and Immutable, and defines the function with which the bundle imports the libraries. */
export function registerScripts({ immutable, runner }: ScriptUrls, downloadLibraries: () => Promise<string>): void {
  registerScript(runner, '/faultline/dist/runner.js')
  registerScript(immutable, '/node_modules/immutable/immutable.js')
  const load = async (): Promise<unknown> => {
    const url = urlOf((await downloadLibraries()).replace('./runner.js', runner))
    registerScript(url, '/faultline/dist/libraries.js')
    return import(url)
  }
  let libraries: Promise<unknown> | undefined
  Object.assign(globalThis, { importLibraries: () => (libraries ??= load()) })
}
