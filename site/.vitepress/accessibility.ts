/** Corrects the roles and labels in VitePress's default theme that fail axe's checks. */
import { basename } from 'node:path'
import type { Plugin } from 'vitepress'

/** Replacements in the source of each component. They are why package.json pins the version of VitePress. */
const CORRECTIONS: Readonly<Record<string, readonly (readonly [string, string])[]>> = {
  // The heading of a section is already the button that toggles it.
  'VPSidebarItem.vue': [
    [':role="itemRole"', ':role="itemRole" :aria-expanded="collapsible ? !collapsed : undefined"'],
    ['role="button"\n        aria-label="toggle section"', ''],
    ['@keydown.enter="onCaretClick"\n        tabindex="0"', ''],
  ],
  'VPLocalNav.vue': [[':class="classes"', ':class="classes" role="navigation" aria-label="Menu and outline"']],
  'VPNavBarSearchButton.vue': [
    [':aria-label=', ':title='],
    ['class="DocSearch-Button-Keys"', 'class="DocSearch-Button-Keys" aria-hidden="true"'],
  ],
  'VPLocalSearchBox.vue': [
    ['<kbd :aria-label', '<kbd role="img" :aria-label'],
    [`role="img" :aria-label="translate('modal.footer.closeKeyAriaLabel')"`, ''],
    ['role="button"', 'role="dialog" aria-modal="true"'],
    [`:aria-owns="results?.length ? 'localsearch-list' : undefined"`, ''],
    ['aria-expanded="true"', ''],
    ['aria-haspopup="listbox"', ''],
    [`:aria-label="[...p.titles, p.title].join(' > ')"`, ''],
    ['class="title-icon"', 'class="title-icon" aria-hidden="true"'],
    // An option cannot contain a link, so the link becomes the option.
    [`:id="'localsearch-item-' + index"`, ''],
    [`:aria-selected="selectedIndex === index ? 'true' : 'false'"`, ''],
    ['role="option"', 'role="presentation"'],
    [
      ':href="p.id"',
      `:href="p.id" role="option" :id="'localsearch-item-' + index" :aria-selected="selectedIndex === index"`,
    ],
  ],
}

export function accessibleTheme(): Plugin {
  return {
    name: 'accessible-theme',
    enforce: 'pre',
    transform(source, id) {
      return CORRECTIONS[basename(id)]?.reduce((code, [before, after]) => {
        if (!code.includes(before)) throw new Error(`Expected ${before} in ${id}: review the corrections of the theme`)
        return code.replaceAll(before, after)
      }, source)
    },
  }
}
