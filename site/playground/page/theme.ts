/** Follows the manual's switch between light and dark, also while the playground is open. */

/** Where VitePress stores the reader's choice: `light`, `dark` or `auto`. */
const KEY = 'vitepress-theme-appearance'

function storedTheme(): string | null {
  try {
    return localStorage.getItem(KEY)
  } catch {
    return null
  }
}

function show(theme: string | null): void {
  const { dataset } = document.documentElement
  if (theme === 'light' || theme === 'dark') dataset.theme = theme
  else delete dataset.theme
  document
    .querySelector<HTMLIFrameElement>('#diagram iframe')
    ?.contentWindow?.postMessage({ theme: dataset.theme }, '*')
}

/** `linked` is the theme of the page that embeds the playground. */
export function followTheme(linked: string | undefined): void {
  show(linked ?? storedTheme())
  addEventListener('storage', ({ key, newValue }) => {
    if (key === KEY) show(newValue)
  })
}
