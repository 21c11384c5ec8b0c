/**
 * VitePress configuration for the documentation site. tasks/site.mjs stages the pages and runs every command they show.
 */
import { defineConfig } from 'vitepress'

const guideLinks = [
  { text: 'Start', link: '/start' },
  { text: 'What it reads', link: '/reads' },
  { text: 'Simulating a failure', link: '/foretelling' },
  { text: 'foretell.yaml and promises', link: '/promises' },
  { text: 'What a change does', link: '/docs/changes' },
  { text: 'Twelve lessons', link: '/samples/course/README' },
  { text: 'How it knows', link: '/proven' },
]
const usageLinks = [
  { text: 'Command line', link: '/commands' },
  { text: 'Simulation reference', link: '/docs/simulation' },
  { text: 'Editors', link: '/docs/editors' },
  { text: 'Pipelines', link: '/docs/ci' },
  { text: 'Agents', link: '/docs/agents' },
  { text: 'Library', link: '/docs/library' },
  { text: 'Rules', link: '/rules/' },
]
const backgroundLinks = [
  { text: 'What real nodes taught', link: '/docs/taught' },
  { text: 'Measured times', link: '/docs/measured-times' },
  { text: 'Compared with others', link: '/docs/compared' },
  { text: 'Language server', link: '/docs/features' },
  { text: 'Benchmarks', link: '/docs/benchmarks' },
  { text: 'The house', link: '/ARCHITECTURE' },
  { text: 'Contributing', link: '/CONTRIBUTING' },
  { text: 'Changes', link: '/CHANGELOG' },
]

export default defineConfig({
  title: 'Foretell',
  description:
    'What the configuration of a Cassandra cluster foretells: what is refused, what breaks later, and what each keyspace survives.',
  lang: 'en',
  srcDir: '.staged',
  outDir: '../dist-site',
  // The site can be served from any URL, including a subdirectory.
  base: process.env.FORETELL_SITE_BASE ?? '/',
  cleanUrls: true,
  markdown: { theme: { light: 'github-light-high-contrast', dark: 'github-dark-high-contrast' } },
  head: [['link', { rel: 'icon', type: 'image/png', href: '/images/icon.png' }]],
  themeConfig: {
    logo: '/images/icon.png',
    search: { provider: 'local' },
    nav: [
      { text: 'Start', link: '/start' },
      { text: 'Rules', link: '/rules/' },
      { text: 'Try it', link: '/playground' },
    ],
    sidebar: [
      { text: 'Guide', items: guideLinks },
      { text: 'Where it is used', items: usageLinks },
      { text: 'Behind it', items: backgroundLinks },
    ],
    outline: { level: [2, 3] },
  },
})
