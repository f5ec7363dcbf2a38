// The models of machines.ts and actors.ts in plain fast-check, with mutable state. Arguments: the model, and the number of runs.
import * as fc from 'fast-check'

const range = (length) => Array.from({ length }, (_, i) => i)
let steps = 0

/** `actions` are pairs of a precondition and an effect. A command counts as a step only if it was enabled. */
function machine(init, isSafe, actions) {
  const commands = actions.map(([check, apply]) =>
    fc.constant({
      check,
      run(state) {
        apply(state)
        steps++
        if (!isSafe(state)) throw new Error('unsafe')
      },
    }),
  )
  return fc.property(fc.commands(commands, { maxCommands: 300, size: 'max' }), (chosen) =>
    fc.modelRun(() => ({ model: init(), real: {} }), chosen),
  )
}

function commit() {
  const init = () => ({ rm: Array(7).fill('working'), tm: 'init', heard: new Set(), voted: new Set() })
  const prepare = (s, r) => {
    s.rm[r] = 'prepared'
    s.voted.add(r)
  }
  return machine(init, (s) => !(s.rm.includes('committed') && s.rm.includes('aborted')), [
    [(s) => s.tm === 'init' && s.heard.size === 7, (s) => (s.tm = 'committed')],
    [(s) => s.tm === 'init', (s) => (s.tm = 'aborted')],
    ...range(7).flatMap((r) => [
      [(s) => s.tm === 'init' && s.voted.has(r) && !s.heard.has(r), (s) => s.heard.add(r)],
      [(s) => s.rm[r] === 'working', (s) => prepare(s, r)],
      [(s) => s.rm[r] === 'working', (s) => (s.rm[r] = 'aborted')],
      [(s) => s.tm !== 'init' && s.rm[r] !== s.tm, (s) => (s.rm[r] = s.tm)],
    ]),
  ])
}

function synod() {
  const ballots = range(4)
  const init = () => ({
    promised: Array(5).fill(-1),
    last: Array(5).fill({ lb: -1, lv: 0 }),
    begun: new Set(),
    promises: ballots.map(() => []),
    proposed: ballots.map(() => 0),
    votes: ballots.map(() => new Set()),
  })
  const isSafe = (s) => new Set(ballots.filter((b) => s.votes[b].size >= 3).map((b) => s.proposed[b])).size <= 1
  const mayPropose = (own, v) =>
    own.length >= 3 && own.some((p) => own.every((q) => q.lb <= p.lb) && (p.lb < 0 || p.lv === v))
  const promise = (s, a, b) => {
    s.promised[a] = b
    s.promises[b].push(s.last[a])
  }
  const vote = (s, a, b) => {
    s.promised[a] = b
    s.last[a] = { lb: b, lv: s.proposed[b] }
    s.votes[b].add(a)
  }
  const actionsOf = (b) => [
    [(s) => !s.begun.has(b), (s) => s.begun.add(b)],
    ...[1, 2].map((v) => [(s) => s.proposed[b] === 0 && mayPropose(s.promises[b], v), (s) => (s.proposed[b] = v)]),
    ...range(5).flatMap((a) => [
      [(s) => s.begun.has(b) && b > s.promised[a], (s) => promise(s, a, b)],
      [(s) => s.proposed[b] > 0 && !s.votes[b].has(a) && b >= s.promised[a], (s) => vote(s, a, b)],
    ]),
  ]
  return machine(init, isSafe, ballots.flatMap(actionsOf))
}

/** Each number picks a message in flight. A run has at most 60. */
function actors() {
  return fc.property(fc.array(fc.nat(), { minLength: 60, maxLength: 60 }), (picks) => {
    const acceptors = range(5).map(() => ({ promised: 0, lastBallot: 0, lastValue: 0 }))
    const proposers = range(3).map((i) => ({
      ballot: i + 1,
      value: i + 1,
      highest: 0,
      promises: 0,
      accepts: 0,
      refusals: 0,
    }))
    const network = []
    const broadcast = (type, proposer) =>
      network.push(...acceptors.map((acceptor) => ({ type, acceptor, proposer, value: proposer.value })))
    const handlers = {
      prepare({ acceptor, proposer }) {
        if (proposer.ballot <= acceptor.promised) return network.push({ type: 'refused', proposer })
        acceptor.promised = proposer.ballot
        network.push({ type: 'promise', proposer, lastBallot: acceptor.lastBallot, lastValue: acceptor.lastValue })
      },
      accept({ acceptor, proposer, value }) {
        if (proposer.ballot < acceptor.promised) return network.push({ type: 'refused', proposer })
        Object.assign(acceptor, { promised: proposer.ballot, lastBallot: proposer.ballot, lastValue: value })
        network.push({ type: 'accepted', proposer })
      },
      promise({ proposer, lastBallot, lastValue }) {
        if (proposer.promises < 3 && lastBallot > proposer.highest)
          Object.assign(proposer, { highest: lastBallot, value: lastValue })
        if (++proposer.promises === 3) broadcast('accept', proposer)
      },
      accepted: ({ proposer }) => proposer.accepts++,
      refused: ({ proposer }) => proposer.refusals++,
    }
    for (const proposer of proposers) broadcast('prepare', proposer)
    for (const pick of picks) {
      if (network.length === 0) break
      const [message] = network.splice(pick % network.length, 1)
      handlers[message.type](message)
      steps++
      if (new Set(proposers.filter(({ accepts }) => accepts >= 3).map(({ value }) => value)).size > 1) return false
    }
    return true
  })
}

const [model, runs] = process.argv.slice(2)
await fc.assert({ commit, synod, actors }[model](), { numRuns: Number(runs), seed: 1 })
process.stdout.write(`${steps}\n`)
