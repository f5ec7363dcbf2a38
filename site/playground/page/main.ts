/** The playground's page. It runs a model only when the reader asks for that, and never in its own origin. */
import { Editor } from './editor.js'
import { elements } from './elements.js'
import { type LinkedModel, readLink, SOURCE_LENGTH_MAX, themeOf, writeLink } from './link.js'
import { Runs } from './runs.js'
import { showStatus } from './status.js'

/** The models of the manual. Defined by the build. */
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

async function openAddress(): Promise<void> {
  try {
    open((await readLink(location.hash)) ?? { source: EXAMPLES[0]!.source, options: '' })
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
elements.examples.onchange = () => open({ source: EXAMPLES[elements.examples.selectedIndex - 1]!.source, options: '' })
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
