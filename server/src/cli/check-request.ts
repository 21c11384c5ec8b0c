/** The options of `foretell check`, and the combinations of them that are invalid. */
import { ruleTitles } from '../core/help/rule-page.ts'
import type { Severity } from '../core/rules/rule.ts'
import { type CommandOptions, parseArguments } from './arguments.ts'
import { thresholds } from './command-table.ts'
import { UsageError, unknownName } from './usage.ts'

export interface CheckRequest {
  readonly paths: readonly string[]
  readonly cassandra: string | undefined
  readonly config: string | undefined
  readonly cluster: string | undefined
  readonly format: CommandOptions<'check'>['format']
  readonly failOn: CommandOptions<'check'>['fail-on']
  readonly fix: boolean
  /** What fixes would write is shown, and nothing is written. */
  readonly diff: boolean
  /** What the text on standard input is called; undefined when none is read. */
  readonly stdinFilename: string | undefined
  readonly isolated: boolean
  readonly baseline: string | undefined
  readonly updateBaseline: boolean
  /** Rules and groups; empty: all. */
  readonly select: readonly string[]
  readonly ignore: readonly string[]
  /** Findings and nothing else. */
  readonly quiet: boolean
  readonly outputFile: string | undefined
  readonly allowEmpty: boolean
}

export function readRequest(argv: readonly string[]): CheckRequest {
  const { values, positionals } = parseArguments('check', argv)
  const { stdin, isolated, fix, diff, 'stdin-filename': stdinFilename } = values
  if (stdin && stdinFilename === undefined)
    throw new UsageError('Option --stdin requires --stdin-filename NAME, which determines the type of the file.')
  if (!stdin && stdinFilename !== undefined) throw new UsageError('Option --stdin-filename requires --stdin.')
  if (stdin && fix) throw new UsageError('Option --fix cannot be used with --stdin.')
  if (diff && !fix) throw new UsageError('Option --diff requires --fix.')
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
    diff,
    stdinFilename,
    isolated,
    baseline: values.baseline,
    updateBaseline: values['update-baseline'],
    select: rulesNamed(values.select),
    ignore: rulesNamed(values.ignore),
    quiet: values.quiet,
    outputFile: values['output-file'],
    allowEmpty: values['allow-empty'],
  }
}

/** `seeds,mtu/above-underlay`: rules, and groups with or without `/*`. */
function rulesNamed(lists: readonly string[]): readonly string[] {
  const ids = ruleTitles().map(({ id }) => id)
  const known = new Set([...ids, ...ids.map(groupOf)])
  return lists
    .flatMap(list => list.split(','))
    .map(word => word.trim().replace(/\/\*$/, ''))
    .filter(word => word !== '')
    .map(word => {
      if (!known.has(word)) throw unknownName(word.includes('/') ? 'rule' : 'group of rules', word, known)
      return word
    })
}

const groupOf = (id: string) => id.slice(0, id.indexOf('/'))

/** Whether a rule is one of those that are named, or in one of the groups. */
export function isNamed(rule: string, names: readonly string[]): boolean {
  return names.includes(rule) || names.includes(groupOf(rule))
}

/** Whether a severity is at or above the threshold. */
export function isSerious(severity: Severity, failOn: CheckRequest['failOn']): boolean {
  return failOn !== 'never' && thresholds.indexOf(severity) <= thresholds.indexOf(failOn)
}
