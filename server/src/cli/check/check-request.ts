/** Parses the options of `foretell check` and rejects invalid combinations. */
import { listRuleIds } from '../../core/findings/rule-by-id.ts'
import { getRuleGroup } from '../../core/help/documentation-url.ts'
import { listRuleTitles } from '../../core/help/rule-page.ts'
import type { Severity } from '../../core/rules/rule.ts'
import { splitList } from '../../core/strings/split-list.ts'
import { type CliCommandOptions, parseCliArguments } from '../arguments/arguments.ts'
import { severityThresholds } from '../arguments/command-table.ts'
import { createUnknownNameUsageError, UsageError } from '../arguments/usage.ts'

export interface CheckRequest {
  readonly paths: readonly string[]
  readonly cassandra: string | undefined
  readonly config: string | undefined
  readonly cluster: string | undefined
  readonly format: CliCommandOptions<'check'>['format']
  readonly failOn: CliCommandOptions<'check'>['fail-on']
  readonly fix: boolean
  /** The cluster has never run, so its first start is judged, and `fix` also applies fixes that are not safe. */
  readonly notDeployed: boolean
  /** Prints the fixes as a patch instead of writing them. */
  readonly diff: boolean
  /** The file name of the text on standard input. Undefined if standard input is not read. */
  readonly stdinFilename: string | undefined
  readonly isolated: boolean
  readonly baseline: string | undefined
  readonly updateBaseline: boolean
  readonly includeSuppressed: boolean
  /** Rule ids and groups. An empty list selects all rules. */
  readonly select: readonly string[]
  readonly ignore: readonly string[]
  /** Prints the findings without the summary. */
  readonly quiet: boolean
  readonly verbose: boolean
  readonly outputFile: string | undefined
  readonly allowEmpty: boolean
  readonly requireComplete: boolean
}

export function parseCheckRequest(argv: readonly string[]): CheckRequest {
  const { values, positionals } = parseCliArguments('check', argv)
  const { stdin, isolated, fix, diff, 'not-deployed': notDeployed, 'stdin-filename': stdinFilename } = values

  if (stdin && stdinFilename === undefined)
    throw new UsageError('Option --stdin requires --stdin-filename NAME, which determines the type of the file.')
  if (!stdin && stdinFilename !== undefined) throw new UsageError('Option --stdin-filename requires --stdin.')
  if (stdin && fix) throw new UsageError('Option --fix cannot be used with --stdin.')
  if (values['include-suppressed'] && values.format !== 'sarif')
    throw new UsageError('Option --include-suppressed requires --format sarif.')
  if (diff && !fix) throw new UsageError('Option --diff requires --fix.')
  if (notDeployed && values['update-baseline'])
    throw new UsageError(
      'Option --not-deployed cannot be used with --update-baseline, because a baseline outlives the first start.',
    )
  if (notDeployed && isolated)
    throw new UsageError('Option --not-deployed cannot be used with --isolated, because it is about a whole cluster.')
  if (isolated && values.cluster !== undefined)
    throw new UsageError('Option --cluster cannot be used with --isolated, because an isolated file has no cluster.')

  return {
    paths: positionals,
    cassandra: values.cassandra,
    config: values.config,
    cluster: values.cluster,
    format: values.format,
    failOn: values['fail-on'],
    fix,
    notDeployed,
    diff,
    stdinFilename,
    isolated,
    baseline: values.baseline,
    includeSuppressed: values['include-suppressed'],
    updateBaseline: values['update-baseline'],
    select: parseRuleSelectors(values.select),
    ignore: parseRuleSelectors(values.ignore),
    quiet: values.quiet,
    verbose: values.verbose,
    outputFile: values['output-file'],
    allowEmpty: values['allow-empty'],
    requireComplete: values['require-complete'],
  }
}

/** Parses lists such as `seeds,mtu/above-underlay` into rule ids and groups. A group may end in `/*`. */
function parseRuleSelectors(lists: readonly string[]): readonly string[] {
  const ids = listRuleTitles().map(({ id }) => id)
  const validSelectors = new Set([...ids.flatMap(listRuleIds), ...ids.map(getRuleGroup)])
  return lists
    .flatMap(list => splitList(list))
    .map(selector => selector.replace(/\/\*$/, ''))
    .filter(selector => selector !== '')
    .map(selector => {
      if (!validSelectors.has(selector))
        throw createUnknownNameUsageError(selector.includes('/') ? 'rule' : 'rule group', selector, validSelectors)
      return selector
    })
}

/** Returns whether a rule is among the selectors, by its id or by its present group. */
export function matchesRuleSelector(rule: string, selectors: readonly string[]): boolean {
  return [...listRuleIds(rule), getRuleGroup(rule)].some(id => selectors.includes(id))
}

/** Returns whether a severity is at or above the `--fail-on` threshold. */
export function meetsSeverityThreshold(severity: Severity, failOn: CheckRequest['failOn']): boolean {
  return failOn !== 'never' && severityThresholds.indexOf(severity) <= severityThresholds.indexOf(failOn)
}
