/** What code outside the searches needs to judge a run of its own, and to record its violation. */
export { needsEveryPrefix } from './judge.js'
export { checkedTrace } from './recorded.js'
