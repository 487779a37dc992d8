// Opens the built site in Chromium with the screen of a phone. After scripts/site, run: npm --prefix site test
import assert from 'node:assert/strict'
import { execSync } from 'node:child_process'
import { readdirSync } from 'node:fs'
import { after, test } from 'node:test'
import { chromium } from 'playwright-core'
import { preview } from 'vite'

const server = await preview({
  appType: 'mpa',
  base: process.env.SITE_BASE || '/',
  build: { outDir: '../target/site' },
  preview: { host: '127.0.0.1', port: 0 },
})
const [home] = server.resolvedUrls.local
const browser = await chromium.launch({ executablePath: execSync('command -v chromium').toString().trim() })
after(() => browser.close().then(() => server.close()))

/** A page that collects what goes wrong in it. Requests to other hosts are faults, and are not sent. */
async function openPage(faults) {
  const page = await browser.newPage({ viewport: { width: 375, height: 800 } })
  await page.route(
    (url) => !url.href.startsWith(home),
    (route) => {
      faults.push(`${page.url()} loads ${route.request().url()}`)
      return route.abort()
    },
  )
  page.on('pageerror', (error) => faults.push(`${page.url()} throws ${error.message}`))
  page.on('response', (response) => response.status() >= 400 && faults.push(`${response.url()} is missing`))
  return page
}

test('each page fits a phone, draws its diagrams, and has the headings that are linked', async () => {
  const faults = []
  const page = await openPage(faults)
  const files = readdirSync('../target/site', { recursive: true }).filter((file) => /^(?!api|404).*\.html$/.test(file))
  const targets = new Set()
  const links = new Set()
  const withoutIndex = (url) => url.replace('index.html', '')
  for (const file of files) {
    await page.goto(home + file)
    await page.waitForFunction(() => !document.querySelector('.diagram:empty'))
    if (await page.evaluate(() => document.documentElement.scrollWidth > innerWidth)) {
      faults.push(`${file} is wider than the screen`)
    }
    const ids = await page.$$eval('[id]', (elements) => elements.map((element) => `#${element.id}`))
    ;['', ...ids].forEach((anchor) => targets.add(withoutIndex(home + file) + anchor))
    const hrefs = await page.$$eval('main a, aside a', (anchors) => anchors.map((anchor) => anchor.href))
    hrefs.filter((href) => href.startsWith(home)).forEach((href) => links.add(withoutIndex(decodeURI(href))))
  }

  assert.ok(files.includes('docs/concepts.html'))
  assert.deepEqual([...faults, ...[...links].filter((link) => !targets.has(link))], [])
})

test('the search finds a setting', async () => {
  const faults = []
  const page = await openPage(faults)
  await page.goto(home, { waitUntil: 'networkidle' })

  await page.click('#local-search button')
  await page.fill('#localsearch-input', 'max-queue-time')

  await page.waitForSelector('.results a[href*="reference/settings"]')
  assert.deepEqual(faults, [])
})

test('the Javadoc has the public API, and no internal package', async () => {
  const faults = []
  const page = await openPage(faults)

  await page.goto(`${home}api/allpackages-index.html`)

  const text = await page.innerText('main')
  assert.match(text, /io\.github\.reactiveraft\.api\b[^]*io\.github\.reactiveraft\.spring\b/)
  assert.doesNotMatch(text, /reactiveraft\S*\.internal/)
  assert.deepEqual(faults, [])
})
