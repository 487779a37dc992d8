import { fileURLToPath } from 'node:url'
import { slug } from 'github-slugger'
import { defineConfig } from 'vitepress'
import { REPOSITORY, copyPages, navigation, pagePath, siteLink } from './pages.js'

const pages = fileURLToPath(new URL('../target/pages', import.meta.url))
copyPages(pages)

/** Lets the Markdown that is written for GitHub mean the same on the site. */
function asOnGitHub(markdown) {
  markdown.core.ruler.push('site-links', (state) => {
    const tokens = state.tokens.flatMap((block) => block.children ?? [])
    for (const link of tokens.filter((token) => token.type === 'link_open' && !token.attrGet('class'))) {
      link.attrSet('href', siteLink(state.env.relativePath, link.attrGet('href')))
    }
    // Vue would take {{ and }} for an expression.
    tokens.filter((token) => token.type === 'code_inline').forEach((code) => code.attrSet('v-pre', ''))
  })
  const fence = markdown.renderer.rules.fence
  markdown.renderer.rules.fence = (tokens, index, ...rest) =>
    tokens[index].info.trim() === 'mermaid'
      ? `<Diagram source="${encodeURIComponent(tokens[index].content)}" />`
      : fence(tokens, index, ...rest)
}

export default defineConfig({
  title: 'Reactive Raft',
  description: 'Raft for Project Reactor',
  base: process.env.SITE_BASE || '/',
  srcDir: pages,
  outDir: '../target/site',
  cacheDir: 'target/cache',
  rewrites: pagePath,
  // The manual's examples run on the reader's machine.
  ignoreDeadLinks: 'localhostLinks',
  head: [['link', { rel: 'icon', href: 'data:,' }]],
  markdown: { anchor: { slugify: slug }, attrs: { disable: true }, config: asOnGitHub },
  // Mermaid is large, but is loaded only by pages with a diagram.
  vite: { build: { chunkSizeWarningLimit: 4000 } },
  themeConfig: {
    nav: [
      { text: 'Manual', link: '/docs/' },
      { text: 'Javadoc', link: '/api/index.html', target: '_self' },
      { text: 'Changelog', link: '/CHANGELOG' },
      { text: 'GitHub', link: REPOSITORY },
    ],
    sidebar: navigation(),
    outline: [2, 3],
    search: { provider: 'local' },
  },
})
