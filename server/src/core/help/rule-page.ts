/**
 * A rule's page as Markdown: what the editor's *Explain Rule* and the terminal's `explain` show, and what docs/rules.md
 * is made of.
 */
import { allRules } from '../rules/all-rules.ts'
import { type AnyRule, type Severity, severityOf } from '../rules/rule.ts'
import { exampleMarkdown } from './rule-example.ts'

export function ruleNamed(id: string): AnyRule | undefined {
  return allRules.find(rule => rule.id === id)
}

/** What a finding of the rule is, unless it says otherwise. */
export function defaultSeverity({ effects }: AnyRule): Severity {
  return severityOf[effects[0]]
}

/** What findings of the rule can be, and why: `error (never works)`. */
export function severitiesOf({ effects }: AnyRule): string {
  return effects.map(effect => `${severityOf[effect]} (${effect.replaceAll('-', ' ')})`).join(', ')
}

/** Every rule for a pick list, in the order of ids. */
export function ruleTitles(): readonly { readonly id: string; readonly title: string }[] {
  return allRules.map(({ id, title }) => ({ id, title })).sort((a, b) => (a.id < b.id ? -1 : 1))
}

const exemptions = {
  all: '',
  'multi-node': ' Not reported for a cluster of one node.',
  production: ' Not reported for a development cluster (one node in a container or on a loopback address).',
} as const

/** Markdown that starts with a heading of the first level. */
export function rulePage(rule: AnyRule): string {
  const releases = rule.releases === 'all' ? 'every release' : `Cassandra ${rule.releases.join(', ')}`
  return [
    `# ${rule.id}`,
    `**${sentence(rule.title)}** · ${severitiesOf(rule)} · ${rule.certainty} · ${releases}`,
    '## Why it matters',
    rule.why + exemptions[rule.appliesTo ?? 'all'],
    '## What to do',
    rule.remedy,
    '## Found in',
    exampleMarkdown(rule.bad),
    '## Not found in',
    exampleMarkdown(rule.good),
    '## Sources',
    rule.sources.map(source => `- ${source}`).join('\n'),
    [
      `To leave it alone in one place, write above the line: \`# foretell: ignore ${rule.id} <the reason>\`.`,
      `To turn it off, in foretell.yaml: \`rules: { "${rule.id}": "off" }\`.`,
    ].join(' '),
  ].join('\n\n')
}

function sentence(text: string): string {
  return text.slice(0, 1).toUpperCase() + text.slice(1)
}
