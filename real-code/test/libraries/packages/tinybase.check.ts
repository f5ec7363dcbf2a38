/** TinyBase's mergeable store: the check. */
import { replicated } from 'faultline/implementation'
import { createMergeableStore } from 'tinybase/mergeable-store'

export const store = replicated({
  name: 'tinybase',
  create: (id) => createMergeableStore(id, () => 1e12 + Number(id[7] ?? 0)),
  updates: (s, v) => ({
    'set a': () => s.setCell('t', 'r', 'a', v),
    'set row': () => s.setRow('t', 'r', { b: v }),
    'delete table': () => s.delTable('t'),
    'set value': () => s.setValue('v', v),
    'roll back': () =>
      s.transaction(
        () => s.setCell('t', 'r', 'a', v),
        () => true,
      ),
  }),
  read: (s) => s.getContent(),
  save: (s) => s.getMergeableContent(),
  merge: (s, content) => s.applyMergeableChanges(content),
  load: (content, id) => createMergeableStore(id, () => 1e12).setMergeableContent(content),
})
