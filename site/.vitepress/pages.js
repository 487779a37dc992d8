// Which Markdown files of the repository are pages of the site, and where their links lead there.
import { cpSync, existsSync, readFileSync, rmSync, statSync } from 'node:fs'
import { join, posix } from 'node:path'
import { fileURLToPath } from 'node:url'

const ROOT = fileURLToPath(new URL('../..', import.meta.url))
const SOURCES = ['README.md', 'ARCHITECTURE.md', 'CHANGELOG.md', 'CONTRIBUTING.md', 'SECURITY.md', 'docs']

export const REPOSITORY = 'https://github.com/reactiveraft/reactive-raft'

/** Copies the pages below `site`, because only there can they import the generator's packages. */
export function copyPages(directory) {
  rmSync(directory, { recursive: true, force: true })
  for (const source of SOURCES) {
    cpSync(join(ROOT, source), join(directory, source), { recursive: true })
  }
}

/** A README is the index of its directory, as on GitHub. */
export function pagePath(file) {
  return file.replace(/(^|\/)README\.md$/, '$1index.md')
}

/** Where a link in `page` leads on the site. What is no page, such as a source file, is shown in the repository. */
export function siteLink(page, href) {
  if (/^([a-z]+:|#)/.test(href)) {
    return href
  }
  const [path, anchor] = href.split('#')
  const file = posix.join(posix.dirname(page), path)
  const suffix = anchor ? `#${anchor}` : ''
  if (!existsSync(join(ROOT, file))) {
    throw new Error(`${page} has a link to ${href}, which does not exist.`)
  }
  if (file.endsWith('.md') && SOURCES.includes(file.split('/')[0])) {
    return `/${pagePath(file)}${suffix}`
  }
  const view = statSync(join(ROOT, file)).isDirectory() ? 'tree' : 'blob'
  return `${REPOSITORY}/${view}/main/${file}${suffix}`
}

/** The navigation has a section for each heading of the manual's index, with the pages that are linked under it. */
export function navigation() {
  const index = 'docs/README.md'
  const listed = new Set()
  const isNew = (item) => item.link.endsWith('.md') && !listed.has(item.link) && listed.add(item.link)
  const sections = readFileSync(join(ROOT, index), 'utf8').split(/^## /m).slice(1)
  return sections.map((section, position) => ({
    text: section.slice(0, section.indexOf('\n')),
    collapsed: position > 0,
    items: [...section.matchAll(/\[([^\]]+)\]\(([^)]+)\)/g)]
      .map(([, text, href]) => ({ text: text.replaceAll('`', ''), link: siteLink(index, href) }))
      .filter(isNew),
  }))
}
