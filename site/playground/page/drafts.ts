/**
 * Keeps every edited model in the browser's storage, key by key. The address cannot do that: compressing a model for it takes time
 * that a closing page does not have, and an embedded playground gets a new address whenever it is opened.
 */
import type { LinkedModel } from './link.js'

export interface SavedDraft {
  readonly key: string
  /** The example or linked model from which the edit began. */
  readonly original: LinkedModel
  readonly model: LinkedModel
  readonly savedAt: number
  /** Set once the reader has gone back to the original. The draft is then listed, but no longer opens in its place. */
  readonly isSetAside?: true
}

const PREFIX = 'faultline playground: draft '

export const isSameModel = (a: LinkedModel, b: LinkedModel): boolean => a.source === b.source && a.options === b.options

/** Storage may be denied or full. The address then still holds all but the last keys. */
function withStorage<T>(action: (storage: Storage) => T): T | undefined {
  try {
    return action(localStorage)
  } catch {
    return undefined
  }
}

const read = (key: string): SavedDraft | undefined =>
  withStorage((storage) => (JSON.parse(storage.getItem(key) ?? 'null') as SavedDraft | null) ?? undefined)

const write = (draft: SavedDraft): void => withStorage((storage) => storage.setItem(draft.key, JSON.stringify(draft)))

/** The latest comes first. */
export function allDrafts(): SavedDraft[] {
  const keys = withStorage((storage) => Object.keys(storage).filter((key) => key.startsWith(PREFIX))) ?? []
  return keys.flatMap((key) => read(key) ?? []).sort((a, b) => b.savedAt - a.savedAt)
}

/**
 * Returns the draft that this entry of the tab's history was showing, or else the latest edit of `linked`. Without a link, that is
 * the latest edit of any model.
 */
export function draftToResume(linked: LinkedModel | undefined): SavedDraft | undefined {
  const drafts = allDrafts()
  return (
    drafts.find(({ key }) => key === history.state?.draft) ??
    drafts.find(({ original, isSetAside }) => !isSetAside && (linked === undefined || isSameModel(original, linked)))
  )
}

/** The edits of one model in this page. */
export class ModelEdit {
  #saved: SavedDraft | undefined

  constructor(
    readonly original: LinkedModel,
    resumed?: SavedDraft,
  ) {
    this.#saved = resumed
    history.replaceState({ draft: resumed?.key }, '')
  }

  get key(): string | undefined {
    return this.#saved?.key
  }

  save(model: LinkedModel): void {
    const saved = this.#saved
    if (isSameModel(model, saved?.model ?? this.original)) return
    // If another tab has continued the draft, this one gets a copy of its own.
    const isOwn = saved !== undefined && read(saved.key)?.savedAt === saved.savedAt
    const key = isOwn ? saved.key : `${PREFIX}${Date.now()} ${Math.random()}`
    const isUndone = isSameModel(model, this.original)
    this.#saved = isUndone ? undefined : { key, original: this.original, model, savedAt: Date.now() }
    if (this.#saved === undefined) withStorage((storage) => storage.removeItem(key))
    else write(this.#saved)
    if (this.key !== saved?.key) history.replaceState({ draft: this.key }, '')
  }
}

/** From now on, `original` opens as it is. */
export function setDraftsAside(original: LinkedModel): void {
  for (const draft of allDrafts()) if (isSameModel(draft.original, original)) write({ ...draft, isSetAside: true })
}
