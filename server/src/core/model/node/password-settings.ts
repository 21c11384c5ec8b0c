/** Locates passwords in configuration files. Their values are never returned. */

import type { Span } from '../../source/span.ts'
import { isWithheldSecret } from '../../source/withheld-secret.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import {
  createYamlEntrySearch,
  findYamlEntry,
  type YamlEntry,
  type YamlMapping,
  type YamlNode,
  type YamlScalar,
} from '../../syntax/yaml/yaml-tree.ts'

export interface LiteralPasswordSetting {
  /** The key with its enclosing block, such as `server_encryption_options.keystore_password`. */
  readonly key: string
  /** The span of the value. */
  readonly span: Span
  /** The password is the one in the default configuration file. */
  readonly isDefault: boolean
  /** The value is a word such as `REDACTED`. */
  readonly isWithheld: boolean
  /** Whether the encryption that uses the password is enabled. Undefined if that is unknown. */
  readonly inUse: boolean | undefined
}

/** Finds the literal passwords in a cassandra.yaml, an option file or a startup script, in order. */
export function findLiteralPasswords(parsed: ParsedFile): readonly LiteralPasswordSetting[] {
  switch (parsed.kind) {
    case 'cassandra-yaml':
      return findPasswordEntries(parsed.root).flatMap(entry => findInEntry(entry, [], undefined))
    case 'jvm-options':
      return parsed.lines.flatMap(line =>
        line.passedToJvm && !line.placeholder ? findInFlag(line.text, line.span) : [],
      )
    case 'cassandra-env':
      return parsed.flags.flatMap(flag => (flag.placeholder ? [] : findInFlag(flag.text, flag.span)))
    default:
      return []
  }
}

function findInFlag(text: string, span: Span): LiteralPasswordSetting[] {
  const match = /^-D([\w.]*[pP]assword)=(.+)$/.exec(text)
  if (!match || /[pP]assword\.file/.test(match[1]!)) return []
  const valueSpan = {
    file: span.file,
    start: Math.min(span.end, span.start + text.length - match[2]!.length),
    end: span.end,
  }
  return [
    {
      key: match[1]!,
      span: valueSpan,
      isDefault: match[2] === 'cassandra',
      isWithheld: isWithheldSecret(match[2]!, 'password'),
      inUse: undefined,
    },
  ]
}

const noPasswords: readonly LiteralPasswordSetting[] = []

function findInNode(
  node: YamlNode,
  path: readonly string[],
  inUse: boolean | undefined,
): readonly LiteralPasswordSetting[] {
  if (node.kind === 'scalar' || path.length > 8) return noPasswords
  if (node.kind === 'sequence') return node.items.flatMap(item => (item ? findInNode(item, path, inUse) : noPasswords))
  const isBlockInUse = isEncryptionEnabled(node) ?? inUse
  return node.entries.flatMap(entry => findInEntry(entry, path, isBlockInUse))
}

function findInEntry(
  { key, value }: YamlEntry,
  path: readonly string[],
  inUse: boolean | undefined,
): readonly LiteralPasswordSetting[] {
  if (value?.kind !== 'scalar') return value ? findInNode(value, [...path, key.text], inUse) : noPasswords
  if (!/password$/i.test(key.text) || !isLiteral(value)) return noPasswords
  return [
    {
      key: [...path, key.text].join('.'),
      span: value.span,
      isDefault: value.text === 'cassandra',
      isWithheld: isWithheldSecret(value.text, 'password'),
      inUse,
    },
  ]
}

const findPasswordEntries = createYamlEntrySearch(entry => findInEntry(entry, [], undefined).length > 0)

function isLiteral(scalar: YamlScalar): boolean {
  return (
    !scalar.placeholder && scalar.text.trim() !== '' && !(scalar.style === 'plain' && /^(?:~|null)$/i.test(scalar.text))
  )
}

/** Checks whether an encryption block is enabled: `internode_encryption` is not `none`, or `enabled` is true. */
function isEncryptionEnabled(mapping: YamlMapping): boolean | undefined {
  const internode = findYamlEntry(mapping, 'internode_encryption')?.value
  if (internode?.kind === 'scalar') return internode.placeholder ? undefined : internode.text.toLowerCase() !== 'none'
  const enabled = findYamlEntry(mapping, 'enabled')?.value
  if (enabled?.kind === 'scalar') return enabled.placeholder ? undefined : /^(?:true|yes|on)$/i.test(enabled.text)
  return undefined
}
