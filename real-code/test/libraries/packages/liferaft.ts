/** liferaft's election and replication: the program. */
import Raft from '@markwylde/liferaft'
import Log from '@markwylde/liferaft/log.js'
import memdown from 'memdown'

// memdown answers with setImmediate. Answering within the step leaves the depth of a run to the elections.
// It also hides another bug, at which a check would stop first: a server grants two votes while it awaits its log.
for (const { prototype } of [memdown, memdown().iterator().constructor]) prototype._nextTick = process.nextTick

export function server({ self, nodes, call, show }) {
  class Node extends Raft {
    write(packet: unknown, reply: (error: unknown, answer?: unknown) => void) {
      call(this.address, 'deliver', JSON.stringify(packet)).then(
        (answer: string) => reply(null, JSON.parse(answer)),
        reply,
      )
    }
  }
  const raft = new Node(self, { Log, adapter: memdown })
  raft.on('error', () => {})
  raft.on('leader', () => {
    show.led = [...(show.led ?? []), raft.term]
    // Clients that pick a node and a moment at random never met a leader, so each new leader submits one command.
    queueMicrotask(() => raft.command(`${self}@${raft.term}`))
  })
  raft.on('commit', (command: string) => (show.applied = [...(show.applied ?? []), command]))
  for (const other of nodes.server) if (other !== self) raft.join(other)
  return {
    deliver: (packet: string) =>
      new Promise((resolve) =>
        raft.emit('data', JSON.parse(packet), (answer = null) => resolve(JSON.stringify(answer))),
      ),
  }
}
