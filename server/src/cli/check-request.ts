/** What the words behind `foretell check` ask for, and which of them exclude each other. */
import { ruleTitles } from '../core/help/rule-page.ts'
import type { Severity } from '../core/rules/rule.ts'
import { oneOf, readArguments, workspaceOptions } from './arguments.ts'
import { UsageError, unknownName } from './usage.ts'

export const formats = ['pretty', 'concise', 'json', 'sarif', 'github', 'gitlab', 'junit', 'markdown'] as const
export const thresholds = ['error', 'warning', 'info', 'hint', 'never'] as const

export interface CheckRequest {
  readonly paths: readonly string[]
  readonly cassandra: string | undefined
  readonly config: string | undefined
  readonly cluster: string | undefined
  readonly format: (typeof formats)[number]
  readonly failOn: (typeof thresholds)[number]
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

export function readRequest(words: readonly string[]): CheckRequest {
  const { values, positionals } = readArguments(words, {
    ...workspaceOptions,
    format: { type: 'string' },
    'fail-on': { type: 'string' },
    fix: { type: 'boolean' },
    diff: { type: 'boolean' },
    baseline: { type: 'string' },
    'update-baseline': { type: 'boolean' },
    stdin: { type: 'boolean' },
    'stdin-filename': { type: 'string' },
    isolated: { type: 'boolean' },
    select: { type: 'string', multiple: true },
    ignore: { type: 'string', multiple: true },
    quiet: { type: 'boolean', short: 'q' },
    'output-file': { type: 'string' },
    'allow-empty': { type: 'boolean' },
  })
  const { stdin = false, isolated = false, fix = false, diff = false } = values
  const stdinFilename = values['stdin-filename']
  const refuse = (wrong: boolean, reason: string) => {
    if (wrong) throw new UsageError(reason)
  }
  refuse(stdin && stdinFilename === undefined, '--stdin needs --stdin-filename NAME: the name says what the text is')
  refuse(!stdin && stdinFilename !== undefined, '--stdin-filename goes with --stdin')
  refuse(stdin && fix, '--fix cannot write to standard input')
  refuse(diff && !fix, '--diff goes with --fix: it prints what would be written')
  refuse(
    isolated && values.cluster !== undefined,
    '--cluster does not go with --isolated: a file alone is in no cluster',
  )
  return {
    paths: positionals,
    cassandra: values.cassandra,
    config: values.config,
    cluster: values.cluster,
    format: oneOf('--format', values.format, formats, 'pretty'),
    failOn: oneOf('--fail-on', values['fail-on'], thresholds, 'error'),
    fix,
    diff,
    stdinFilename,
    isolated,
    baseline: values.baseline,
    updateBaseline: values['update-baseline'] === true,
    select: rulesNamed(values.select),
    ignore: rulesNamed(values.ignore),
    quiet: values.quiet === true,
    outputFile: values['output-file'],
    allowEmpty: values['allow-empty'] === true,
  }
}

/** `seeds,mtu/above-underlay`: rules, and groups with or without `/*`. */
function rulesNamed(lists: readonly string[] = []): readonly string[] {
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
