/**
 * Builds the documentation of a rule, for the editor's *Explain Rule* command, `foretell explain` and the pages in
 * docs/rules.
 */

import { nameCommand } from '../format/commands.ts'
import { renderOn, type Surface, text } from '../format/text.ts'
import { capitalize } from '../format/text-format.ts'
import { allRules } from '../rules/all-rules.ts'
import { type AnyRule, type FindingEffect, type RuleCertainty, type Severity, severityByEffect } from '../rules/rule.ts'
import { shortenExample } from './example-excerpt.ts'
import { createPlainCodeBlock, createTextBlock, type PageBlock, parseProse, renderBlocks } from './page-blocks.ts'
import { buildRuleExample } from './rule-example.ts'

export function findRuleById(id: string): AnyRule | undefined {
  return allRules.find(rule => rule.id === id) ?? allRules.findLast(rule => rule.formerId === id)
}

/** Returns the severity that a finding of the rule has unless the finding specifies another effect. */
export function getDefaultSeverity({ effects }: AnyRule): Severity {
  return severityByEffect[effects[0]]
}

/** Lists the id, title and description of every rule for a quick pick, sorted by id. */
export function listRuleTitles(): readonly Pick<AnyRule, 'id' | 'title' | 'description'>[] {
  return allRules
    .map(({ id, title, description }) => ({ id, title, description }))
    .sort((a, b) => (a.id < b.id ? -1 : 1))
}

export const effectLabels: { readonly [E in FindingEffect]: string } = {
  refuses: 'the configuration is rejected',
  'never-works': 'cannot work as configured',
  'loses-data': 'data can be lost',
  'breaks-promise': 'an assertion in foretell.yaml fails or cannot be checked',
  'breaks-later': 'works now, but can fail later',
  exposes: 'security risk',
  costs: 'has a cost, such as speed or resources',
  informs: 'worth knowing',
  tidies: 'cleanup',
}

export const certaintyLabels: { readonly [C in RuleCertainty]: string } = {
  proven: 'verified behavior',
  advice: 'recommendation',
}

const exemptionNotes = {
  all: [],
  'multi-node': ['This rule skips single-node clusters.'],
  production: ['This rule normally skips development clusters (one node in a container or on a loopback address).'],
} as const

export interface RulePage {
  readonly id: string
  readonly summary: readonly PageBlock[]
  readonly sections: readonly { readonly heading: string; readonly blocks: readonly PageBlock[] }[]
}

export interface RulePageOptions {
  /** Shows only the relevant lines of the example, and no counterexample. */
  readonly shortExample?: boolean
  /** The terminal output for the example. */
  readonly exampleOutput?: string
  /** The page is one of many in a file. It has lower headings, and leaves suppression to the index of the pages. */
  readonly isEmbedded?: boolean
  readonly surface?: Surface
}

export function buildRulePage(rule: AnyRule, options: RulePageOptions = {}): RulePage {
  const severities = rule.effects.map(effect => `${severityByEffect[effect]} (${effectLabels[effect]})`)
  const facts = [
    `Severity: ${severities.join(' or ')}`,
    `Basis: ${certaintyLabels[rule.certainty]}`,
    `Cassandra versions: ${rule.versions === 'all' ? 'all' : rule.versions.join(', ')}`,
  ]
  const { surface = 'terminal' } = options
  const suppression = options.isEmbedded ? [] : [describeSuppression(rule.id, findCommentSign(rule))]
  return {
    id: rule.id,
    summary: [createTextBlock(capitalize(rule.title)), { kind: 'list', items: facts }],
    sections: [
      { heading: 'What it checks', blocks: describeCheck(rule, surface) },
      { heading: 'Why it matters', blocks: parseProse(rule.rationale) },
      { heading: 'How to fix', blocks: [renderOn(surface, rule.remedy), ...suppression].flatMap(parseProse) },
      { heading: 'Example', blocks: buildExampleSection(rule, options) },
      { heading: 'Sources', blocks: [{ kind: 'list', items: rule.sources }] },
    ],
  }
}

/** Renders the page of a rule as Markdown. It starts with a heading that holds the rule id. */
export function renderRulePage(rule: AnyRule, options: RulePageOptions = {}): string {
  const { id, summary, sections } = buildRulePage(rule, options)
  const level = options.isEmbedded ? '##' : '#'
  return [
    `${level} ${id}`,
    renderBlocks(summary),
    ...sections.flatMap(({ heading, blocks }) => [`${level}# ${heading}`, renderBlocks(blocks)]),
  ].join('\n\n')
}

/** The example of a rule marks its finding in a comment, which is in the language of the file. */
function findCommentSign({ id, invalid }: AnyRule): string {
  const marker = invalid.split('\n').find(line => line.includes(`[${id}]`))
  return /^(?:--|\/\/)/.exec(marker?.trim() ?? '')?.[0] ?? '#'
}

export function describeSuppression(ruleId: string, sign = '#'): string {
  return (
    `To ignore one finding, add the comment \`${sign} foretell: ignore ${ruleId} REASON\` above its line. ` +
    (sign === '#' ? 'In CQL, start it with `--`. ' : '') +
    `To turn the rule off, set \`rules: { "${ruleId}": "off" }\` in foretell.yaml.`
  )
}

function describeCheck(
  { description, scope, appliesTo, errorMessages = [] }: AnyRule,
  surface: Surface,
): readonly PageBlock[] {
  const paragraphs = [
    description,
    ...(scope === 'change'
      ? [renderOn(surface, text`This rule runs only when two revisions are compared, as in ${nameCommand('diff')}.`)]
      : []),
    ...exemptionNotes[appliesTo ?? 'all'],
  ]
  const prose = paragraphs.flatMap(parseProse)
  if (errorMessages.length === 0) return prose
  const wildcardNote = errorMessages.some(message => message.includes('…')) ? ' (… stands for any text)' : ''
  return [...prose, createPlainCodeBlock(`Error messages that you may see${wildcardNote}:`, errorMessages)]
}

function buildExampleSection(rule: AnyRule, { shortExample, exampleOutput }: RulePageOptions): readonly PageBlock[] {
  const invalid = buildRuleExample(rule.invalid, rule.id)
  if (shortExample) return shortenExample(invalid)
  const outputCaption = `\`foretell ${rule.scope === 'change' ? 'diff' : 'check'}\` reports:`
  return [
    createTextBlock('The rule reports this configuration.'),
    ...invalid,
    ...(exampleOutput === undefined ? [] : [createPlainCodeBlock(outputCaption, exampleOutput.split('\n'))]),
    createTextBlock('The rule does not report this configuration.'),
    ...buildRuleExample(rule.valid, rule.id),
  ]
}
