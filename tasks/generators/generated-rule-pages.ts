/** Generates docs/rules: one page for each group of rules, and an index. */
import { printPrettyReport } from '../../server/src/cli/terminal/print-pretty.ts'
import { addToGroup } from '../../server/src/core/collections/group-by.ts'
import { getRuleDocsPath, getRuleGroup, rulePagesFolder } from '../../server/src/core/help/documentation-url.ts'
import { escapeOutsideCode } from '../../server/src/core/help/page-blocks.ts'
import {
  certaintyLabels,
  describeSuppression,
  effectLabels,
  renderRulePage,
} from '../../server/src/core/help/rule-page.ts'
import { allRules } from '../../server/src/core/rules/all-rules.ts'
import { type AnyRule, type FindingEffect, severities, severityByEffect } from '../../server/src/core/rules/rule.ts'
import { analyzeFixture } from '../../test/support/check.ts'
import { parseFixture } from '../../test/support/fixture.ts'

const generatedNote = '<!-- Generated from the rule definitions by `npm run generate`. Do not edit. -->'

/** Returns the text of each page, by its path from the repository root. */
export function generateRulePages(): ReadonlyMap<string, string> {
  const groups = new Map<string, AnyRule[]>()
  for (const rule of allRules) addToGroup(groups, getRuleGroup(rule.id), rule)
  return new Map([
    [`${rulePagesFolder}/README.md`, renderIndex(groups)],
    ...[...groups].map(([group, rules]) => [`${rulePagesFolder}/${group}.md`, renderGroupPage(group, rules)] as const),
  ])
}

const joinParagraphs = (paragraphs: readonly string[]): string => `${[generatedNote, ...paragraphs].join('\n\n')}\n`

function renderIndex(groups: ReadonlyMap<string, readonly AnyRule[]>): string {
  const effects = Object.keys(severityByEffect) as FindingEffect[]
  const severityRows = severities.map(severity => {
    const labels = effects.filter(effect => severityByEffect[effect] === severity).map(effect => effectLabels[effect])
    return `| ${severity} | ${labels.join('; ')} |`
  })
  return joinParagraphs([
    '# Rules',
    `Foretell has ${allRules.length} rules. \`foretell explain RULE\` shows one rule in the terminal, and ` +
      '`foretell explain "ERROR TEXT"` lists the likely causes of an error message.',
    ['| Severity | Meaning |', '|---|---|', ...severityRows].join('\n'),
    `The basis of a rule is either *${certaintyLabels.proven}*, which means that the real program behaves as ` +
      `described, or a *${certaintyLabels.advice}* from the rule's sources. A recommendation is never an error. ` +
      'In JSON output, `certainty` holds the basis as `proven` or `advice`.',
    describeSuppression('RULE'),
    'In the examples, a healthy cluster has nodes db1, db2 and so on, first in datacenter dc1 and then in dc2. ' +
      'The files shown replace the files of that cluster. An excerpt shows only the settings that matter, and `*` in ' +
      'a path stands for every datacenter or node.',
    ...[...groups].flatMap(([group, rules]) => [`## ${group}`, renderRuleTable(rules, '')]),
    '## Internal errors',
    'A finding whose id starts with `internal/` means that Foretell could not finish a check. The results are ' +
      'incomplete, and the exit status is 2.',
  ])
}

/** Renders a table of rules. `currentPage` is left out of the links. */
function renderRuleTable(rules: readonly AnyRule[], currentPage: string): string {
  const rows = rules.map(({ id, effects, title }) => {
    const link = getRuleDocsPath(id).replace(`${rulePagesFolder}/${currentPage}`, '')
    const ruleSeverities = [...new Set(effects.map(effect => severityByEffect[effect]))]
    return `| [${id}](${link}) | ${ruleSeverities.join(', ')} | ${escapeOutsideCode(title).replaceAll('|', '\\|')} |`
  })
  return ['| Rule | Severity | Title |', '|---|---|---|', ...rows].join('\n')
}

function renderGroupPage(group: string, rules: readonly AnyRule[]): string {
  return joinParagraphs([
    `# Rules: ${group}`,
    'The [index of all rules](README.md) explains the severities, the examples, and how to ignore a finding.',
    renderRuleTable(rules, `${group}.md`),
    ...rules.map(rule => renderRulePage(rule, { isEmbedded: true, exampleOutput: printExampleOutput(rule) })),
  ])
}

/** A test mark of the fixture, which the output quotes when it is next to a finding. */
const markLinePattern = /^ +\d+ │ *(?:#|--) *\^.*\n/gm

/**
 * Returns the terminal output for a rule's invalid example, limited to that rule's findings. Omits the rationale and
 * remedy, which the page already shows.
 */
function printExampleOutput(rule: AnyRule): string {
  const findings = analyzeFixture(parseFixture(rule.invalid)).findings.filter(finding => finding.rule === rule.id)
  return printPrettyReport({
    findings,
    files: 1,
    requestedFiles: 1,
    nodes: 0,
    clusters: 0,
    coverage: { complete: true, notAnalyzed: [] },
    savedOutputs: [],
    columns: 80,
    colors: false,
    quiet: true,
    verbose: true,
    explainRules: false,
    formatPath: path => path,
  })
    .replace(markLinePattern, '')
    .trimEnd()
}
