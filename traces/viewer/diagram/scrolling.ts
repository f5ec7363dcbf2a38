/** Keeps the selected row of the diagram in view. */
import type { Geometry } from '../../picture/index.js'

export const stickyHeight = (element: HTMLElement): number =>
  [...element.querySelectorAll('.heads, .foot')].reduce((sum, { clientHeight }) => sum + clientHeight + 1, 0)

/** Scrolls by whole rows, so that the top row is not cut, until a row and its neighbour are visible. */
export function scrollRowIntoView(element: HTMLElement, index: number, geometry: Geometry): void {
  const { row, foot } = geometry
  const visibleHeight = element.clientHeight - stickyHeight(element)
  // The row before it gives context, if both fit.
  if (index * row < element.scrollTop) element.scrollTop = Math.max(0, index - Number(visibleHeight >= 2 * row)) * row
  else if ((index + 1) * row > element.scrollTop + visibleHeight) {
    // Stubs hang from the middle of the last row, and several may reach below it.
    const end = geometry.height - Math.min(foot, row / 2)
    const bottom = Math.min((index + 2) * row, end)
    element.scrollTop = Math.min(index, Math.ceil((bottom - visibleHeight) / row)) * row
  }
}

/**
 * On a phone, the explanation leaves only the top of the diagram in the window. So this moves the row up there, even if that leaves
 * space below the last one, and scrolls the window only if no whole row would show.
 */
export function revealInWindow(element: HTMLElement, index: number, geometry: Geometry): void {
  const { row } = geometry
  const rows = element.querySelector<HTMLElement>('.rows')!
  rows.style.minHeight = ''
  scrollRowIntoView(element, index, geometry)
  const room = window.innerHeight - element.querySelector('.heads')!.getBoundingClientRect().bottom
  const top = (index + 1 - Math.max(1, Math.floor(room / row))) * row
  if (top > element.scrollTop) {
    rows.style.minHeight = `${top + element.clientHeight - stickyHeight(element)}px`
    element.scrollTop = top
  }
  if (room < row) window.scrollBy(0, Math.ceil(row - room))
}
