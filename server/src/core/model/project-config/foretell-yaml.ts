/**
 * foretell.yaml → `Declared`. What is not accepted becomes a problem at its place and is left out; the rest counts all
 * the same, so that one mistyped key does not undo a file.
 */

import { memo } from '../../cache/memo.ts'
import { type Span, spanOf, textAt } from '../../source/span.ts'
import { nearestName } from '../../strings/nearest-name.ts'
import type { ParsedForetellYaml } from '../../syntax/parsed-file.ts'
import type { YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import { parseAssertion, type UnreadablePromise } from './assertion.ts'
import type { Declared, DeclaredProblem } from './declared.ts'
import { declaredOf } from './declared-values.ts'
import { type ForetellYaml, foretellYaml } from './foretell-yaml-schema.ts'

type Path = readonly PropertyKey[]
type Plain = string | number | boolean | null | Plain[] | { [key: string]: Plain }

/** Where each value stands, by its path. */
interface Places {
  readonly keys: Map<string, Span>
  readonly values: Map<string, Span>
}

/** What is declared when there is no foretell.yaml. */
export function nothingDeclared(): Declared {
  return {
    file: undefined,
    clusters: new Map(),
    datacenters: new Map(),
    nodes: new Map(),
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

/** What a foretell.yaml declares. Total: an unreadable file declares nothing but its problems. */
export function readForetellYaml(parsed: ParsedForetellYaml): Declared {
  const problems: DeclaredProblem[] = [...parsed.problems]
  const places: Places = { keys: new Map(), values: new Map() }
  const whole = spanOf(parsed.file, 0, Math.min(parsed.file.text.length, 1))
  const plain = parsed.root ? plainOf(parsed.root, [], places, problems) : {}
  const { accepted, asWritten } = acceptedPart(plain, places, whole, problems)
  const valueAt = (...path: Path): Span => places.values.get(pathKey(asWritten(path))) ?? whole
  const keyAt = (...path: Path): Span => places.keys.get(pathKey(asWritten(path))) ?? valueAt(...path)
  const declared = declaredOf(accepted, { file: parsed.file, valueAt, keyAt })
  for (const assertion of declared.assertions) {
    const read = parseAssertion(assertion)
    if (read.kind === 'unreadable')
      problems.push({
        kind: 'value',
        detail: sayUnreadable(read),
        span: read.at,
        ...(read.instead === undefined ? {} : { instead: read.instead }),
        setting: 'assertions',
      })
  }
  problems.sort((a, b) => a.span.start - b.span.start)
  return { ...declared, problems }
}

function sayUnreadable({ at, expected, instead }: UnreadablePromise): string {
  const unread = 'This promise cannot be read and is not checked'
  // More than one word is no correction of what stands there, but an addition to it.
  if (instead === undefined || instead.includes(' ')) return `${unread}: expected ${expected}`
  return `${unread}: "${textAt(at)}" is meant to be ${instead}, it seems`
}

/** Without the numbers of list entries: entries move. */
const dotted = (path: Path) => path.filter(part => typeof part === 'string').join('.')

const pathKey = (path: Path) => path.map(String).join('\u0000')

/** YAML 1.2 values; a number whose text says more than its value (`5.0`, `4.10`) stays text. */
function plainOf(node: YamlNode | undefined, path: Path, places: Places, problems: DeclaredProblem[]): Plain {
  if (!node) return null
  places.values.set(pathKey(path), node.span)
  if (node.kind === 'sequence') return node.items.map((item, i) => plainOf(item, [...path, i], places, problems))
  if (node.kind === 'mapping') {
    const result: { [key: string]: Plain } = Object.create(null)
    for (const entry of node.entries) {
      const key = entry.key.text
      const here = [...path, key]
      if (Object.hasOwn(result, key))
        problems.push({
          kind: 'foretell',
          detail: `${key} stands here twice`,
          span: entry.key.span,
          setting: dotted(here),
        })
      places.keys.set(pathKey(here), entry.key.span)
      result[key] = plainOf(entry.value, here, places, problems)
    }
    return result
  }
  if (node.style !== 'plain') return node.text
  if (/^(?:~|null|Null|NULL|)$/.test(node.text)) return null
  if (/^(?:true|True|TRUE)$/.test(node.text)) return true
  if (/^(?:false|False|FALSE)$/.test(node.text)) return false
  return /^-?\d/.test(node.text) && String(Number(node.text)) === node.text ? Number(node.text) : node.text
}

interface AcceptedPart extends Pick<Rest, 'asWritten'> {
  readonly accepted: ForetellYaml
}

/** The part of a value that the schema accepts; the rest becomes problems. */
function acceptedPart(plain: Plain, places: Places, whole: Span, problems: DeclaredProblem[]): AcceptedPart {
  const refused = new Set<string>()
  const refuse = (path: Path, problem: DeclaredProblem) => {
    refused.add(pathKey(path))
    problems.push(problem)
  }
  for (let round = 0; round < 50; round++) {
    const leftOut = new Set(refused)
    const { value, asWritten } = without(plain, leftOut)
    const result = foretellYaml.safeParse(value)
    if (result.success) return { accepted: result.data, asWritten }
    for (const issue of result.error.issues) {
      const path = asWritten(issue.path)
      if (issue.code === 'unrecognized_keys')
        for (const key of issue.keys) refuse([...path, key], unknownKey(path, key, places, whole))
      // Said already, and its block cannot do without it.
      else if (leftOut.has(pathKey(path))) refused.add(pathKey(path.slice(0, -1)))
      else refuse(path, wrongValue(path, issue, places, whole))
    }
  }
  return { accepted: {}, asWritten: path => path }
}

interface Issue {
  readonly message: string
  readonly values?: unknown
}

function unknownKey(path: Path, key: string, places: Places, whole: Span): DeclaredProblem {
  const here = [...path, key]
  const suggestion = nearestName(key, knownKeys(path))
  return {
    kind: suggestion ? `unknown-key:${suggestion}` : 'unknown-key',
    detail: `${key} is no key of ${nameOf(path)}${suggestion ? `; ${suggestion} is meant, it seems` : ''}`,
    span: places.keys.get(pathKey(here)) ?? whole,
    setting: dotted(here),
  }
}

function wrongValue(path: Path, issue: Issue, places: Places, whole: Span): DeclaredProblem {
  const present = places.values.get(pathKey(path))
  return {
    kind: 'value',
    detail: present ? `${nameOf(path)} takes ${issue.message}${wordsAt(present)}` : `${nameOf(path)} is missing`,
    span: present ?? places.keys.get(pathKey(path)) ?? placeAbove(path, places) ?? whole,
    ...wordMeant(present, issue),
    setting: dotted(path),
  }
}

/** `workloads[0].read` */
function nameOf(path: Path): string {
  return (
    path.map((step, i) => (typeof step === 'number' ? `[${step}]` : `${i > 0 ? '.' : ''}${String(step)}`)).join('') ||
    'foretell.yaml'
  )
}

/** Of a few words that may stand there, the one that is near to what does. */
function wordMeant(present: Span | undefined, issue: Issue) {
  if (!present || !Array.isArray(issue.values)) return {}
  const words = issue.values.filter(word => typeof word === 'string')
  const instead = nearestName(textAt(present).replace(/^["']|["']$/g, ''), words)
  return instead === undefined ? {} : { instead }
}

function wordsAt(span: Span): string {
  const words = textAt(span)
  return words.length <= 40 && !words.includes('\n') ? `, not ${words}` : ''
}

function placeAbove(path: Path, places: Places): Span | undefined {
  for (let length = path.length - 1; length > 0; length--) {
    const above = path.slice(0, length)
    const span = places.keys.get(pathKey(above)) ?? places.values.get(pathKey(above))
    if (span) return span
  }
  return undefined
}

interface Rest {
  readonly value: Plain
  /** A path in it as the file has it: entries of a list move up where one before them is left out. */
  asWritten(path: Path): Path
}

/** Without what stands at some paths. A key with nothing after it is as good as absent, too. */
function without(whole: Plain, leftOut: ReadonlySet<string>): Rest {
  const indexes = new Map<string, readonly number[]>()
  const restOf = (value: Plain, path: Path): Plain => {
    if (value === null || typeof value !== 'object') return value
    const stays = (step: PropertyKey) => !leftOut.has(pathKey([...path, step]))
    if (Array.isArray(value)) {
      const kept = [...value.keys()].filter(stays)
      indexes.set(pathKey(path), kept)
      return kept.map(at => restOf(value[at]!, [...path, at]))
    }
    const kept = Object.entries(value).filter(([key, inner]) => inner !== null && stays(key))
    return Object.fromEntries(kept.map(([key, inner]) => [key, restOf(inner, [...path, key])]))
  }
  const below = (above: Path, step: PropertyKey) => [
    ...above,
    (typeof step === 'number' ? indexes.get(pathKey(above))?.[step] : undefined) ?? step,
  ]
  return { value: restOf(whole, []), asWritten: path => path.reduce<Path>(below, []) }
}

interface SchemaShape {
  readonly shape?: Readonly<Record<string, unknown>>
  readonly def?: { readonly innerType?: unknown; readonly element?: unknown; readonly valueType?: unknown }
}

/** The keys that the schema knows at a path. */
function knownKeys(path: Path): string[] {
  let at: SchemaShape | undefined = foretellYaml as unknown as SchemaShape
  const bare = (schema: unknown): SchemaShape | undefined => {
    const inner = (schema as SchemaShape | undefined)?.def?.innerType
    return inner ? bare(inner) : (schema as SchemaShape | undefined)
  }
  for (const step of path) at = bare(at?.shape ? at.shape[String(step)] : (at?.def?.element ?? at?.def?.valueType))
  return Object.keys(at?.shape ?? {})
}

/** As `readForetellYaml`, remembered by file. */
export const declarationsOf: (parsed: ParsedForetellYaml) => Declared = memo(readForetellYaml)
