/** The playground's page. It runs a stranger's model only when the reader asks, and no model in its own origin. */
import { allDrafts, draftToResume, isSameModel, ModelEdit, type SavedDraft, setDraftsAside } from './drafts.js'
import { Editor } from './editor.js'
import { elements } from './elements.js'
import { type LinkedModel, readLink, SOURCE_LENGTH_MAX, themeOf, writeLink } from './link.js'
import { fileNameOf, Runs } from './runs.js'
import { showStatus } from './status.js'
import { followTheme } from './theme.js'

/** The models of the manual, of which the first is the smallest. Defined by the build. */
declare const EXAMPLES: readonly { readonly title: string; readonly source: string }[]

const SAVE_DELAY_MS = 300
const NOTICE_MS = 3_000

const theme = themeOf(location.hash)
followTheme(theme)
document.body.toggleAttribute('data-embedded', parent !== window)

/** Absent until a model is open. */
let edit: ModelEdit | undefined
let listedDrafts: readonly SavedDraft[] = []
let saveTimer: ReturnType<typeof setTimeout> | undefined
const editor = new Editor(elements.editor, onChange)
const runs = new Runs(editor, saveInAddress)

const currentModel = (): LinkedModel => ({ source: editor.source, options: elements.options.value })

/** The address follows the model, so that it can be bookmarked. */
async function saveInAddress(): Promise<void> {
  const link = await writeLink(currentModel(), theme)
  history.replaceState(history.state, '', link)
}

/** The first entry stands for the open model, if that is no example. */
function listModels(): void {
  const { examples, drafts, reset } = elements
  listedDrafts = allDrafts().filter(({ key }) => key !== edit?.key)
  const labelOf = ({ model, savedAt }: SavedDraft): string =>
    `${fileNameOf(model.source)}, ${new Date(savedAt).toLocaleString(undefined, { dateStyle: 'short', timeStyle: 'short' })}`
  drafts.replaceChildren(...listedDrafts.map((draft) => new Option(labelOf(draft))))
  drafts.hidden = listedDrafts.length === 0
  examples.selectedIndex = 1 + EXAMPLES.findIndex(({ source }) => source === editor.source)
  reset.hidden = edit?.key === undefined
}

function onChange(): void {
  // A link that could not be opened leaves an empty editor.
  edit ??= new ModelEdit({ source: '', options: '' })
  edit.save(currentModel())
  runs.noteChange()
  listModels()
  clearTimeout(saveTimer)
  saveTimer = setTimeout(saveInAddress, SAVE_DELAY_MS)
}

function open(original: LinkedModel, draft?: SavedDraft): void {
  runs.stop()
  const { source, options } = draft?.model ?? original
  edit = new ModelEdit(draft?.original ?? original, draft)
  elements.options.value = options
  editor.source = source
  if (draft !== undefined && elements.status.dataset.status === 'idle')
    showStatus('idle', 'This is your edit, which this browser has kept. Reset opens the original.')
}

/** Its edits stay in the list of models. */
function openOriginal(original: LinkedModel): void {
  setDraftsAside(original)
  open(original)
}

const exampleAt = (index: number): LinkedModel => ({ source: EXAMPLES[index]!.source, options: '' })

function openListed(index: number): void {
  const draft = listedDrafts[index - EXAMPLES.length]
  if (draft === undefined) {
    openOriginal(exampleAt(index))
    runs.start('check')
  } else open(draft.original, draft)
}

async function openAddress(): Promise<void> {
  clearTimeout(saveTimer)
  try {
    const linked = await readLink(location.hash)
    const [original, draft] = [linked ?? exampleAt(0), draftToResume(linked)]
    open(original, draft)
    // The address holds the first example too, after a reload.
    if (draft === undefined && isSameModel(original, exampleAt(0))) runs.start('check')
  } catch (error) {
    const cause = error instanceof RangeError ? error.message : 'it is damaged or incomplete; copy the whole link'
    showStatus('error', `The model of this link cannot be opened: ${cause}.`)
  }
}

async function copyLink(): Promise<string> {
  if (editor.source.length > SOURCE_LENGTH_MAX) return 'Too long for a link'
  const link = new URL(await writeLink(currentModel()), location.href).href
  try {
    await navigator.clipboard.writeText(link)
    return 'Copied'
  } catch {
    // The clipboard needs HTTPS, and the reader's permission.
    prompt('Copy this link:', link)
    return 'Copy link'
  }
}

elements.drafts.before(...EXAMPLES.map(({ title }) => new Option(title)))
elements.examples.onchange = () => openListed(elements.examples.selectedIndex - 1)
elements.reset.onclick = () => openOriginal(edit!.original)
elements.options.oninput = onChange
elements.check.onclick = () => runs.start('check')
elements.prove.onclick = () => runs.start('exhaust')
elements.stop.onclick = () => runs.stop()
elements.share.onclick = async () => {
  elements.share.textContent = await copyLink()
  setTimeout(() => elements.share.replaceChildren('Copy link'), NOTICE_MS)
}
addEventListener('keydown', ({ key, ctrlKey, metaKey }) => {
  if (key === 'Enter' && (ctrlKey || metaKey)) runs.start('check')
})
addEventListener('hashchange', openAddress)
void openAddress()
