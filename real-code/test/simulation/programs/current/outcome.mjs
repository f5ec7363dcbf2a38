/** Helpers that turn failures and the order of callbacks into data. */

/** The result of `action`, or a description of its error. */
export async function outcomeOf(action) {
  try {
    return await action()
  } catch (error) {
    return { threw: error.name, code: error.code }
  }
}

export const nextTurn = () => new Promise((resolve) => setImmediate(resolve))

/** Runs `action` beside a chain of microtasks and one of ticks, and returns what all three have logged, in order. */
export async function orderOf(action) {
  const events = []
  const log = (event) => void events.push(event)
  function chain(schedule, labels) {
    if (labels.length === 0) return
    schedule(() => {
      log(labels[0])
      chain(schedule, labels.slice(1))
    })
  }
  // The sandbox and Node call a method from different kinds of task.
  await nextTurn()
  chain(process.nextTick, [...'ABCDEF'])
  chain(queueMicrotask, [...Array(24).keys()])
  log(await outcomeOf(() => action(log)))
  await nextTurn()
  return events
}
