/**
 * Lists the files that are generated from the code and committed. `npm run generate` writes them, and generated.test.ts
 * checks that they are up to date.
 */
import { printPretty } from '../server/src/cli/print-pretty.ts'
import { getForetellSchema } from '../server/src/core/help/foretell-schema.ts'
import { renderRuleExample } from '../server/src/core/help/rule-example.ts'
import { formatRuleSeverities } from '../server/src/core/help/rule-page.ts'
import { allRules } from '../server/src/core/rules/all-rules.ts'
import type { AnyRule } from '../server/src/core/rules/rule.ts'
import { analyzeFixture } from './check.ts'
import { parseFixture } from './fixture.ts'
import { generateChangesPage } from './generated-changes.ts'
import { generateVersionFiles } from './generated-versions.ts'
import { renderFeaturesPage } from './lsp/protocol/features-page.ts'
import { generateSourcesPage } from './sources-page.ts'

/** Returns the text of each generated file, by its path from the repository root. */
export function generateFiles(): ReadonlyMap<string, string> {
  return new Map([
    ['docs/rules.md', generateRulesPage()],
    ['docs/features.md', renderFeaturesPage()],
    ['docs/sources.md', generateSourcesPage()],
    ['docs/changes.md', generateChangesPage()],
    ['docs/foretell.schema.json', `${JSON.stringify(getForetellSchema(), undefined, 2)}\n`],
    ...generateVersionFiles(),
  ])
}

function generateRulesPage(): string {
  const groups = new Map<string, AnyRule[]>()
  for (const rule of allRules) {
    const group = rule.id.slice(0, rule.id.indexOf('/'))
    groups.set(group, [...(groups.get(group) ?? []), rule])
  }
  const contents = [...groups].map(
    ([group, rules]) =>
      `* **${group}**: ${rules.map(({ id }) => `[${id.slice(group.length + 1)}](#${id.replaceAll('/', '')})`).join(' · ')}`,
  )
  return [
    '<!-- Made by `npm run generate` from the rules themselves. Do not edit. -->',
    '# Rules',
    `${allRules.length} rules. What each severity means: an **error** is refused by Cassandra, Java or WireGuard, never works, loses data or breaks a promise; a **warning** works until something ordinary happens; an **info** is worth knowing; a **hint** is tidiness. *Proven*: the real program does it. *Advice*: the source named says so.`,
    'Where an example is a healthy cluster, its nodes are db1, db2 and so on in dc1, then in dc2, and the files shown replace theirs. An excerpt shows only the settings that matter, and `*` in a path stands for every datacenter or node.',
    contents.join('\n'),
    ...allRules.map(renderRuleSection),
    '',
  ].join('\n\n')
}

function renderRuleSection(rule: AnyRule): string {
  const versions = rule.versions === 'all' ? 'every release' : `Cassandra ${rule.versions.join(', ')}`
  return [
    `## ${rule.id}`,
    `${rule.title.slice(0, 1).toUpperCase()}${rule.title.slice(1)}. ${formatRuleSeverities(rule)}; ${rule.certainty}; ${versions}.`,
    `**Why it matters.** ${rule.rationale}`,
    `**What to do.** ${rule.remedy}`,
    'Found in',
    renderRuleExample(rule.invalid),
    `where \`foretell ${rule.scope === 'change' ? 'diff' : 'check'}\` says`,
    toCodeBlock(renderExampleOutput(rule)),
    'Not found in',
    renderRuleExample(rule.valid),
    `Sources: ${rule.sources.join(' · ')}`,
  ].join('\n\n')
}

/**
 * Returns the terminal output for a rule's invalid example, limited to that rule's findings. Omits the rationale and
 * remedy, which the page already shows.
 */
function renderExampleOutput(rule: AnyRule): string {
  const findings = analyzeFixture(parseFixture(rule.invalid)).findings.filter(finding => finding.rule === rule.id)
  return printPretty({
    findings,
    files: 1,
    requestedFiles: 1,
    nodes: 0,
    clusters: 0,
    fixCount: 0,
    columns: 80,
    colors: false,
    explainRules: false,
    formatPath: path => path,
  })
    .split('\n\n')
    .slice(0, -1)
    .join('\n\n')
    .replace(/\n\d+ (?:error|warning|info|hint).* in 1 file\.\n[\s\S]*$/, '')
}

function toCodeBlock(text: string): string {
  return `\`\`\`text\n${text.replaceAll('```', "'''").trimEnd()}\n\`\`\``
}
