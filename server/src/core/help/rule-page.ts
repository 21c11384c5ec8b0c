/**
 * Renders the documentation of a rule as Markdown, for the editor's *Explain Rule* command, `foretell explain` and
 * docs/rules.md.
 */
import { allRules } from '../rules/all-rules.ts'
import { type AnyRule, type Severity, severityByEffect } from '../rules/rule.ts'
import { renderRuleExample } from './rule-example.ts'

export function findRuleById(id: string): AnyRule | undefined {
  return allRules.find(rule => rule.id === id)
}

/** Returns the severity that a finding of the rule has unless the finding specifies another effect. */
export function getDefaultSeverity({ effects }: AnyRule): Severity {
  return severityByEffect[effects[0]]
}

/** Formats the possible severities of the rule's findings, each with its effect: `error (never works)`. */
export function formatRuleSeverities({ effects }: AnyRule): string {
  return effects.map(effect => `${severityByEffect[effect]} (${effect.replaceAll('-', ' ')})`).join(', ')
}

/** Lists the id and title of every rule for a quick pick, sorted by id. */
export function listRuleTitles(): readonly { readonly id: string; readonly title: string }[] {
  return allRules.map(({ id, title }) => ({ id, title })).sort((a, b) => (a.id < b.id ? -1 : 1))
}

const exemptionNotes = {
  all: '',
  'multi-node': ' Not reported for a cluster of one node.',
  production: ' Not reported for a development cluster (one node in a container or on a loopback address).',
} as const

/** Renders the page of a rule. The Markdown starts with a level-1 heading. */
export function renderRulePage(rule: AnyRule): string {
  const versions = rule.versions === 'all' ? 'every release' : `Cassandra ${rule.versions.join(', ')}`
  return [
    `# ${rule.id}`,
    `**${capitalize(rule.title)}** · ${formatRuleSeverities(rule)} · ${rule.certainty} · ${versions}`,
    '## Why it matters',
    rule.rationale + exemptionNotes[rule.appliesTo ?? 'all'],
    '## What to do',
    rule.remedy,
    '## Found in',
    renderRuleExample(rule.invalid),
    '## Not found in',
    renderRuleExample(rule.valid),
    '## Sources',
    rule.sources.map(source => `- ${source}`).join('\n'),
    [
      `To leave it alone in one place, write above the line: \`# foretell: ignore ${rule.id} <the reason>\`.`,
      `To turn it off, in foretell.yaml: \`rules: { "${rule.id}": "off" }\`.`,
    ].join(' '),
  ].join('\n\n')
}

function capitalize(text: string): string {
  return text.slice(0, 1).toUpperCase() + text.slice(1)
}
