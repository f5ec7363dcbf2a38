/** Helpers that prevent layout shifts under the user's pointer. */
import type { RefObject } from 'preact'
import { useLayoutEffect, useRef } from 'preact/hooks'

/** Scrolls the side panel to an element. `scrollIntoView` would also scroll the window. */
export function keepInPanel(element: Element | null | undefined): void {
  const panel = element?.closest('.tab-panel')
  if (!element || !panel) return
  const [inner, outer] = [element.getBoundingClientRect(), panel.getBoundingClientRect()]
  panel.scrollTop += Math.min(inner.top - outer.top, Math.max(0, inner.bottom - outer.bottom))
}

/**
 * Pins an element's lower edge at its first position for the current window width, so that nothing below it moves.
 * Longer content scrolls inside it, and a taller header shrinks it. It leaves `wantedBelow` pixels of the window to
 * what follows, if it can do so and remain readable.
 */
export function useFixedBottom<Fixed extends HTMLElement>(wantedBelow: number): RefObject<Fixed | null> {
  const fixed = useRef<Fixed>(null)
  useLayoutEffect(() => {
    const element = fixed.current!
    const header = document.querySelector('header')!
    const heightOf = (each: Element) => each.getBoundingClientRect().height
    let [width, together] = [0, 0]
    const resize = () => {
      if (width !== window.innerWidth) {
        element.style.height = ''
        width = window.innerWidth
        const room = window.innerHeight - wantedBelow - element.getBoundingClientRect().top - window.scrollY
        const yields = wantedBelow > 0 && width >= WIDE_PAGE_MIN && room >= READABLE_HEIGHT_MIN
        together = heightOf(header) + Math.min(heightOf(element), yields ? room : Infinity)
      }
      element.style.height = `${Math.max(HEIGHT_MIN, together - heightOf(header))}px`
    }
    resize()
    const observer = new ResizeObserver(resize)
    observer.observe(header)
    return () => observer.disconnect()
  }, [])
  return fixed
}

/** Minimum height in pixels: a heading and two lines. */
const HEIGHT_MIN = 64
/** A heading and nine lines. */
const READABLE_HEIGHT_MIN = 220
/** As in the style sheet. On a narrower page, the explanation is so tall that most of it would be hidden. */
const WIDE_PAGE_MIN = 1280

/** Returns a ref and calls `onChange` whenever its element's width changes. */
export function useWidth<Box extends HTMLElement>(first: number, onChange: (width: number) => void) {
  const box = useRef<Box>(null)
  const lastWidth = useRef(first)
  useLayoutEffect(() => {
    const element = box.current
    if (element === null) return
    const observer = new ResizeObserver(() => {
      if (element.clientWidth === lastWidth.current) return
      lastWidth.current = element.clientWidth
      onChange(element.clientWidth)
    })
    observer.observe(element)
    return () => observer.disconnect()
  }, [])
  return box
}
