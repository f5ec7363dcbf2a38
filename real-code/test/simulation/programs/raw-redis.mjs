// A client that returns the server's bytes. `run` takes groups of commands; each group is one write.
import { connect } from 'node:net'
import { encodeCommand, parseRespValues } from '../../../simulation/guest/environment/resp.js'

export const app = () => ({
  async run(groups) {
    const socket = connect(6379, 'cache').setEncoding('latin1')
    let [received, expected, wake] = ['', 0, () => {}]
    socket.on('data', (bytes) => {
      received += bytes
      wake()
    })
    for (const group of groups) {
      // A number waits for that many pushes.
      if (typeof group !== 'number') socket.write(group.map((line) => encodeCommand(line.split('|'))).join(''))
      expected += group.length ?? group
      while (parseRespValues(received).length < expected)
        await new Promise((resolve) => {
          wake = resolve
        })
    }
    return received
  },
})
