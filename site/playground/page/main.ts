/** The playground's page. It runs a stranger's model only when the reader asks, and no model in its own origin. */
import { Editor } from './editor.js'
import { elements } from './elements.js'
import { type LinkedModel, readLink, SOURCE_LENGTH_MAX, themeOf, writeLink } from './link.js'
import { Runs } from './runs.js'
import { showStatus } from './status.js'

/** The models of the manual, of which the first is the smallest. Defined by the build. */
declare const EXAMPLES: readonly { readonly title: string; readonly source: string }[]

const SAVE_DELAY_MS = 300
const NOTICE_MS = 3_000

const theme = themeOf(location.hash)
if (theme !== undefined) document.documentElement.dataset.theme = theme
document.body.toggleAttribute('data-embedded', parent !== window)

let saveTimer: ReturnType<typeof setTimeout> | undefined
const editor = new Editor(elements.editor, onChange)
const runs = new Runs(editor, saveInAddress)

const currentModel = (): LinkedModel => ({ source: editor.source, options: elements.options.value })

/** The address always holds the model, so that a reload loses nothing. */
async function saveInAddress(): Promise<void> {
  history.replaceState(null, '', await writeLink(currentModel(), theme))
}

function onChange(): void {
  runs.noteChange()
  elements.examples.selectedIndex = 1 + EXAMPLES.findIndex(({ source }) => source === editor.source)
  clearTimeout(saveTimer)
  saveTimer = setTimeout(saveInAddress, SAVE_DELAY_MS)
}

function open({ source, options }: LinkedModel): void {
  elements.options.value = options
  editor.source = source
}

function openExample(index: number): void {
  runs.stop()
  open({ source: EXAMPLES[index]!.source, options: '' })
  runs.start('check')
}

async function openAddress(): Promise<void> {
  try {
    const linked = await readLink(location.hash)
    // The address holds the first example too, after a reload.
    if (linked === undefined || (linked.source === EXAMPLES[0]!.source && linked.options === '')) openExample(0)
    else open(linked)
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

elements.examples.append(...EXAMPLES.map(({ title }) => new Option(title)))
elements.examples.onchange = () => openExample(elements.examples.selectedIndex - 1)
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
