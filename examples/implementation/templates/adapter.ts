/** An adapter in TypeScript. Replace the replicated register with your own code. */
import { inProcess } from 'faultline/implementation'

export const adapter = inProcess<{ value: number }, { type: 'gossip'; value: number }>(({ node, nodes, disk }) => {
  const peers = Object.values(nodes).flatMap((ids) => ids.filter((id) => id !== node))
  let value = Number(disk)
  return (event) => {
    if (event.type === 'invoke') value = Math.max(value, Number(event.operation.value))
    if (event.type === 'receive') value = Math.max(value, event.message.value)
    return {
      state: { value },
      sent: event.type === 'timeout' ? peers.map((to) => ({ to, message: { type: 'gossip', value } })) : [],
      done: event.type === 'invoke' ? [{ id: event.operation.id }] : [],
      disk: value,
    }
  }
})
