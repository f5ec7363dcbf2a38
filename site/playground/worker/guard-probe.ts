/** Tests whether this browser's stack traces locate a model's calls and reads. Without that, most guards stay silent. */
import { captureStack, findUserCaller } from '../../../kernel/guards/index.js'
import { evaluate } from './modules.js'

const PROBE = `export function probe(value, call) {
  call()
  const { first } = value
  return [first, value.second, value[0]]
}`
const POSITIONS = ['2:3', '3:11', '4:24', '4:37']

async function canLocate(rewritesReads: boolean): Promise<boolean> {
  const positions: string[] = []
  function hook(): void {
    const caller = findUserCaller(captureStack(hook, 1))
    positions.push(`${caller?.line}:${caller?.column}`)
  }
  const { probe } = await evaluate(PROBE, '/probe.ts', rewritesReads)
  Reflect.apply(probe as () => void, undefined, [new Proxy({}, { get: hook }), hook])
  return positions.join() === POSITIONS.join()
}

/** `rewritten` if positions are exact only with `readPositionEdits`, which make the messages of type errors less clear. */
export type Positions = 'exact' | 'rewritten' | 'missing'

let result: Promise<Positions> | undefined

export function probePositions(): Promise<Positions> {
  result ??= (async () => ((await canLocate(false)) ? 'exact' : (await canLocate(true)) ? 'rewritten' : 'missing'))()
  return result
}
