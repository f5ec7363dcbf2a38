/** VitePress's default theme, with the site's styles and the buttons that open the playground. */
import { inBrowser, type Theme } from 'vitepress'
import DefaultTheme from 'vitepress/theme-without-fonts'
import '@fontsource/dejavu-mono/400.css'
import './style.css'
import './home.css'

/** Vue keeps the relative links of the first page, which would lead elsewhere after navigation within the site. */
function makeLinksAbsolute(): void {
  for (const link of document.querySelectorAll<HTMLAnchorElement>('a[href^="."]'))
    link.setAttribute('href', link.pathname + link.hash)
}

/** Replaces the code of an editable block by the playground. */
function openPlayground(button: Element): void {
  const block = button.closest<HTMLElement>('.editable')!
  const theme = document.documentElement.classList.contains('dark') ? 'dark' : 'light'
  const frame = document.createElement('iframe')
  frame.className = 'playground'
  frame.title = `Playground: ${block.dataset.name}`
  // The playground opens the reader's edit of the linked model, if there is one.
  frame.src = `${block.querySelector('a')!.href}&theme=${theme}`
  block.querySelector('.language-ts')!.replaceWith(frame)
  button.remove()
  block.scrollIntoView()
  frame.focus({ preventScroll: true })
}

export default {
  extends: DefaultTheme,
  enhanceApp() {
    if (!inBrowser) return
    makeLinksAbsolute()
    document.addEventListener('click', ({ target }) => {
      if (target instanceof Element && target.matches('.open-playground')) openPlayground(target)
    })
  },
} satisfies Theme
