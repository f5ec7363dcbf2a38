/**
 * Compares Faultline with other checkers, in one run on one machine. Run it manually: it takes minutes.
 *
 *     npm run bench -- peers [porcupine] [porcupine-command] [fastlin] [stateright] [spin] [tlc] [small|full|long] [search …]
 *     npm run bench -- peers [runs] [bugs] [quint] [twins]
 *
 * The second line compares with the simulators of TLC and Quint, and `twins` checks the specifications that Quint is given.
 * Small exhaustive searches (the default) verify that the state counts agree; the others measure speed. Naming searches, as
 * in `peers stateright full paxos-6 2pc-8`, keeps the recorded results of the others. An unavailable peer is reported as
 * absent, with the reason. For searches, the exit code is then 2; it is 1 if a count differs.
 */
import { compareFastlin } from './fastlin.js'
import { comparePorcupine } from './porcupine.js'
import { comparePorcupineCommand } from './porcupine-command.js'
import { commandLineNameOf, type Search, SIZES, type Size } from './searches.js'
import { compareBugs, compareBugsInData, compareRuns } from './simulators.js'
import { compareSpin, spinSearches } from './spin.js'
import { compareStateright, staterightSearches } from './stateright.js'
import { compareTlc, tlcSearches } from './tlc.js'
import { checkQuintTwins } from './twins.js'

interface Peer {
  readonly run: (size: Size, names: readonly string[]) => Promise<void> | void
  /** The searches that can be selected by name. */
  readonly searches?: Readonly<Record<Size, readonly Search[]>>
}

const peers: Readonly<Record<string, Peer>> = {
  porcupine: { run: comparePorcupine },
  'porcupine-command': { run: comparePorcupineCommand },
  fastlin: { run: compareFastlin },
  stateright: { run: compareStateright, searches: staterightSearches },
  spin: { run: compareSpin, searches: spinSearches },
  tlc: { run: compareTlc, searches: tlcSearches },
  twins: { run: checkQuintTwins },
  runs: { run: compareRuns },
  bugs: { run: compareBugs },
  quint: { run: compareBugsInData },
}
const isSize = (word: string): word is Size => Object.hasOwn(SIZES, word)
const isPeer = (word: string): boolean => Object.hasOwn(peers, word)

const words = process.argv.slice(3)
const wanted = words.filter(isPeer)
const sizes = words.filter(isSize)
const size = sizes[0] ?? 'small'
const searches = words.filter((word) => !isPeer(word) && !isSize(word))
const chosen = wanted.length > 0 ? wanted : Object.keys(peers)
const searchNamesOf = (peer: string): string[] => peers[peer]!.searches?.[size].map(commandLineNameOf) ?? []
const known = chosen.flatMap((name) => searchNamesOf(name))
const unknown = searches.find((name) => !known.includes(name))
if (unknown !== undefined || sizes.length > 1) {
  const got = unknown ?? sizes.join(' and ')
  process.stderr.write(
    `expected peers (${Object.keys(peers).join(', ')}), a size (${Object.keys(SIZES).join(', ')}), and searches (${[...new Set(known)].join(', ')}), got ${got}\n`,
  )
  process.exitCode = 254
} else
  for (const name of chosen) {
    const named = searches.filter((each) => searchNamesOf(name).includes(each))
    if (searches.length === 0 || named.length > 0) await peers[name]!.run(size, named)
  }
