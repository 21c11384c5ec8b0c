/**
 * Reads foretell.yaml into a `ProjectConfig`. An invalid key or value is reported at its span and dropped. The rest
 * still applies, so that one mistyped key does not disable the whole file.
 */

import { memoize } from '../cache/memoize.ts'
import { createSpan, getSpanText, type Span } from '../source/span.ts'
import { findClosestName } from '../strings/closest-name.ts'
import type { ParsedForetellYaml } from '../syntax/parsed-file.ts'
import type { YamlNode, YamlScalar } from '../syntax/yaml/yaml-tree.ts'
import { type InvalidAssertion, parseAssertion } from './assertion.ts'
import { buildProjectConfig } from './build-project-config.ts'
import { isQuotable } from './config-secrets.ts'
import { isStrayKey, rejoinSplitNumbers } from './flow-entries.ts'
import { type ForetellYaml, foretellYamlSchema } from './foretell-yaml-schema.ts'
import type { ProjectConfig, ProjectConfigProblem } from './project-config.ts'

type YamlPath = readonly PropertyKey[]
type PlainValue = string | number | boolean | null | PlainValue[] | { [key: string]: PlainValue }

/** The spans of keys and values, by path. */
interface SpanIndex {
  readonly keys: Map<string, Span>
  readonly values: Map<string, Span>
}

/** Creates the config that applies when there is no foretell.yaml. */
export function createEmptyProjectConfig(): ProjectConfig {
  return {
    file: undefined,
    clusters: new Map(),
    datacenters: new Map(),
    nodes: new Map(),
    keyspaces: new Map(),
    layout: [],
    exclude: [],
    links: [],
    workloads: [],
    repairWindows: new Map(),
    assertions: [],
    rules: new Map(),
    suppress: [],
    files: [],
    problems: [],
  }
}

/** Reads a foretell.yaml. Never throws: an unreadable file yields a config that has only problems. */
export function readForetellYaml(parsed: ParsedForetellYaml): ProjectConfig {
  const problems: ProjectConfigProblem[] = [...parsed.problems]
  const spans: SpanIndex = { keys: new Map(), values: new Map() }
  const fileSpan = createSpan(parsed.file, 0, Math.min(parsed.file.text.length, 1))
  const plain = parsed.root ? toPlainValue(parsed.root, [], spans, problems) : {}
  const { accepted, toSourcePath } = extractValidPart(plain, spans, fileSpan, problems)
  const getValueSpan = (...path: YamlPath): Span => spans.values.get(toPathKey(toSourcePath(path))) ?? fileSpan
  const getKeySpan = (...path: YamlPath): Span => spans.keys.get(toPathKey(toSourcePath(path))) ?? getValueSpan(...path)
  const config = buildProjectConfig(accepted, {
    file: parsed.file,
    getValueSpan,
    getKeySpan,
    problems,
    stated: { count: 0 },
  })
  for (const assertion of [config, ...config.clusters.values()].flatMap(({ assertions }) => assertions)) {
    const result = parseAssertion(assertion)
    if (result.kind === 'unreadable')
      problems.push({
        kind: 'value',
        wording: { headline: 'This assertion cannot be parsed, so it is not checked', help: adviseOnAssertion(result) },
        span: result.span,
        ...(result.replacement === undefined ? {} : { replacement: result.replacement }),
        setting: 'assertions',
      })
  }
  problems.sort((a, b) => a.span.start - b.span.start)
  return { ...config, problems }
}

function adviseOnAssertion({ span, expected, replacement }: InvalidAssertion): string {
  // A replacement of several words is an addition to the text, not a correction of it.
  if (replacement === undefined || replacement.includes(' ')) return `Correct the assertion: expected ${expected}`
  return `Correct "${getSpanText(span)}", which should probably be "${replacement}"`
}

/** Formats a path without list indexes, because list entries can move. */
const toDottedKey = (path: YamlPath) => path.filter(part => typeof part === 'string').join('.')

const toPathKey = (path: YamlPath) => path.map(String).join('\u0000')

/** Converts a node to a YAML 1.2 value. A number that would lose part of its text (`5.0`, `4.10`) stays a string. */
function toPlainValue(
  node: YamlNode | undefined,
  path: YamlPath,
  spans: SpanIndex,
  problems: ProjectConfigProblem[],
): PlainValue {
  if (!node) return null
  spans.values.set(toPathKey(path), node.span)
  if (node.kind === 'sequence') return node.items.map((item, i) => toPlainValue(item, [...path, i], spans, problems))
  if (node.kind === 'scalar') return toPlainScalar(node, path)

  const result: { [key: string]: PlainValue } = Object.create(null)
  for (const entry of rejoinSplitNumbers(node)) {
    // In `{ password:hunter2 }` and `{ password: a,b }`, YAML takes the secret for a key.
    const key = isStrayKey(entry) && !isQuotable(entry.key.span) ? '••••' : entry.key.text
    const keyPath = [...path, key]

    if (isStrayKey(entry))
      problems.push({
        kind: 'foretell',
        wording: {
          headline: `YAML reads "${key}" as a key without a value`,
          help: 'Add a colon and a value, or if this continues the previous value, put that in quotes (a list in brackets)',
        },
        span: entry.key.span,
        setting: toDottedKey(path),
      })
    else if (Object.hasOwn(result, key))
      problems.push({
        kind: 'foretell',
        wording: { headline: `Duplicate key "${key}"`, help: 'Remove or rename one of the two' },
        span: entry.key.span,
        setting: toDottedKey(keyPath),
      })

    if (isStrayKey(entry)) continue
    spans.keys.set(toPathKey(keyPath), entry.key.span)
    result[key] = toPlainValue(entry.value, keyPath, spans, problems)
  }
  return result
}

function toPlainScalar(node: YamlScalar, path: YamlPath): PlainValue {
  const isLevel = /(?:^|\.)workloads\.(?:read|write|serial)$/.test(toDottedKey(path))
  if (isLevel && node.text !== 'null' && /^[a-z_]+$/i.test(node.text)) return node.text.toUpperCase()
  if (node.style !== 'plain') return node.text
  if (/^(?:~|null|Null|NULL|)$/.test(node.text)) return null
  if (/^(?:true|True|TRUE)$/.test(node.text)) return true
  if (/^(?:false|False|FALSE)$/.test(node.text)) return false
  return /^-?\d/.test(node.text) && String(Number(node.text)) === node.text ? Number(node.text) : node.text
}

/** The blanks of the lines that Foretell prints for the user to complete. */
const placeholderPattern =
  /^["']?(?:SimpleStrategy:)?<(?:DATACENTER|RACK|NAME|COUNT|KEYSPACE|RF|LEVEL|SIZE|true\|false)>["']?$/

function* listPlaceholders({ keys, values }: SpanIndex): Iterable<readonly [YamlPath, ProjectConfigProblem]> {
  for (const [key, span] of [...keys, ...values]) {
    if (!placeholderPattern.test(getSpanText(span))) continue
    const path = key.split('\u0000')
    const wording = {
      headline: `The placeholder ${getSpanText(span)} is not filled in`,
      help: 'Replace it with the real value, or remove the entry',
    }
    yield [
      path,
      { kind: 'value', wording, span, setting: toDottedKey(path.filter(step => Number.isNaN(Number(step)))) },
    ]
  }
}

interface ValidatedValue extends Pick<PrunedValue, 'toSourcePath'> {
  readonly accepted: ForetellYaml
}

/** Returns the part of a value that the schema accepts, and adds a problem for everything else. */
function extractValidPart(
  plain: PlainValue,
  spans: SpanIndex,
  fileSpan: Span,
  problems: ProjectConfigProblem[],
): ValidatedValue {
  const rejected = new Set<string>()
  const reject = (path: YamlPath, problem: ProjectConfigProblem) => {
    rejected.add(toPathKey(path))
    problems.push(problem)
  }
  for (const [path, problem] of listPlaceholders(spans)) reject(path, problem)
  for (let round = 0; round < 50; round++) {
    const removed = new Set(rejected)
    const { value, toSourcePath } = prunePaths(plain, removed)
    const result = foretellYamlSchema.safeParse(value)
    if (result.success) return { accepted: result.data, toSourcePath }
    for (const issue of result.error.issues) {
      const path = toSourcePath(issue.path)
      if (issue.code === 'unrecognized_keys')
        for (const key of issue.keys) reject([...path, key], createUnknownKeyProblem(path, key, spans, fileSpan))
      // Already reported, and the enclosing block is invalid without it.
      else if (removed.has(toPathKey(path))) rejected.add(toPathKey(path.slice(0, -1)))
      else if ([...removed].some(key => key.startsWith(toPathKey([...path, ''])))) rejected.add(toPathKey(path))
      else reject(path, createInvalidValueProblem(path, issue, spans, fileSpan))
    }
  }
  return { accepted: {}, toSourcePath: path => path }
}

interface SchemaIssue {
  readonly message: string
  readonly values?: unknown
}

/** Facts that people expect under another key. */
const examplesByGuess: readonly (readonly [RegExp, string])[] = [
  [/^(?:cluster|topology|inventory|hosts|racks|sites|dcs)$/, 'datacenters: { east: { nodes: 6, racks: 3 } }'],
  [
    /^(?:applications|clients|consistency|keyspaces\.\w+\.(?:read|write))$/,
    'workloads: [{ keyspace: shop, read: ONE, write: QUORUM }]',
  ],
  [/^(?:replication|rf)$/, 'keyspaces: { shop: { replication: { east: 3 } } }'],
]

function createUnknownKeyProblem(path: YamlPath, key: string, spans: SpanIndex, fileSpan: Span): ProjectConfigProblem {
  const keyPath = [...path, key]
  const allowedKeys = listAllowedKeys(path)
  const example = examplesByGuess.find(([pattern]) => pattern.test(toDottedKey(keyPath)))?.[1]
  const suggestion = example ? undefined : findClosestName(key, allowedKeys)
  const help = example ? `Write it as \`${example}\`` : `Use one of ${allowedKeys.join(', ')}`
  const advice = { help: suggestion ? `Correct the key, which should probably be \`${suggestion}\`` : help }
  return {
    kind: suggestion ? `unknown-key:${suggestion}` : 'unknown-key',
    wording: { headline: `Unknown key "${key}" in ${formatPath(path)}`, ...advice },
    span: spans.keys.get(toPathKey(keyPath)) ?? fileSpan,
    setting: toDottedKey(keyPath),
  }
}

function createInvalidValueProblem(
  path: YamlPath,
  issue: SchemaIssue,
  spans: SpanIndex,
  fileSpan: Span,
): ProjectConfigProblem {
  const valueSpan = spans.values.get(toPathKey(path))
  return {
    kind: 'value',
    wording: valueSpan
      ? {
          headline: `Invalid value${describeActualValue(valueSpan)} for ${formatPath(path)}`,
          help: `Use ${issue.message}`,
        }
      : { headline: `The required key ${formatPath(path)} is missing`, help: 'Add the key' },
    span: valueSpan ?? spans.keys.get(toPathKey(path)) ?? findAncestorSpan(path, spans) ?? fileSpan,
    ...suggestValue(valueSpan, issue),
    setting: toDottedKey(path),
  }
}

/** Formats a path, such as `workloads[0].read`. */
function formatPath(path: YamlPath): string {
  return (
    path.map((step, i) => (typeof step === 'number' ? `[${step}]` : `${i > 0 ? '.' : ''}${String(step)}`)).join('') ||
    'foretell.yaml'
  )
}

/** Suggests the allowed value that is closest to the actual text, if the schema allows only a fixed set. */
function suggestValue(valueSpan: Span | undefined, issue: SchemaIssue) {
  if (!valueSpan || !Array.isArray(issue.values)) return {}
  const allowed = issue.values.filter(value => typeof value === 'string')
  const replacement = findClosestName(getSpanText(valueSpan).replace(/^["']|["']$/g, ''), allowed)
  return replacement === undefined ? {} : { replacement }
}

function describeActualValue(span: Span): string {
  const text = getSpanText(span)
  if (text === '' || text.length > 40 || !isQuotable(span)) return ''
  return ` ${/^["']/.test(text) ? text : `"${text}"`}`
}

function findAncestorSpan(path: YamlPath, spans: SpanIndex): Span | undefined {
  for (let length = path.length - 1; length > 0; length--) {
    const parent = path.slice(0, length)
    const span = spans.keys.get(toPathKey(parent)) ?? spans.values.get(toPathKey(parent))
    if (span) return span
  }
  return undefined
}

interface PrunedValue {
  readonly value: PlainValue
  /**
   * Maps a path in `value` to the path in the file. They differ because list entries move up when an earlier entry is
   * removed.
   */
  toSourcePath(path: YamlPath): YamlPath
}

/** Removes the values at the given paths. A key without a value is treated as absent, too. */
function prunePaths(root: PlainValue, removed: ReadonlySet<string>): PrunedValue {
  const indexes = new Map<string, readonly number[]>()
  const prune = (value: PlainValue, path: YamlPath): PlainValue => {
    if (value === null || typeof value !== 'object') return value
    const isKept = (step: PropertyKey) => !removed.has(toPathKey([...path, step]))
    if (Array.isArray(value)) {
      const kept = [...value.keys()].filter(isKept)
      indexes.set(toPathKey(path), kept)
      return kept.map(index => prune(value[index]!, [...path, index]))
    }
    const kept = Object.entries(value).filter(([key, inner]) => inner !== null && isKept(key))
    return Object.fromEntries(kept.map(([key, inner]) => [key, prune(inner, [...path, key])]))
  }
  const appendSourceStep = (parent: YamlPath, step: PropertyKey) => [
    ...parent,
    (typeof step === 'number' ? indexes.get(toPathKey(parent))?.[step] : undefined) ?? step,
  ]
  return { value: prune(root, []), toSourcePath: path => path.reduce<YamlPath>(appendSourceStep, []) }
}

interface SchemaShape {
  readonly shape?: Readonly<Record<string, unknown>>
  readonly def?: { readonly innerType?: unknown; readonly element?: unknown; readonly valueType?: unknown }
}

/** Lists the keys that the schema allows at a path. */
function listAllowedKeys(path: YamlPath): string[] {
  let current: SchemaShape | undefined = foretellYamlSchema as unknown as SchemaShape
  const unwrap = (schema: unknown): SchemaShape | undefined => {
    const inner = (schema as SchemaShape | undefined)?.def?.innerType
    return inner ? unwrap(inner) : (schema as SchemaShape | undefined)
  }
  for (const step of path)
    current = unwrap(current?.shape ? current.shape[String(step)] : (current?.def?.element ?? current?.def?.valueType))
  return Object.keys(current?.shape ?? {})
}

/** Like `readForetellYaml`, but memoized by file. */
export const getProjectConfig: (parsed: ParsedForetellYaml) => ProjectConfig = memoize(readForetellYaml)
