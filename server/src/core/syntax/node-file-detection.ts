/** Recognizes the files of a node that are kept under another name, such as `cassandra/db1.yaml`. */

import type { SourceFile } from '../source/source-file.ts'
import { baseName } from '../source/source-file.ts'
import { isRenamedCassandraYaml } from './yaml/cassandra-yaml-detection.ts'
import { hasSeedProvider } from './yaml/seed-provider.ts'

type NodeFileKind = 'cassandra-yaml' | 'rackdc' | 'topology'

/** Any other word after the extension may be a host. */
const copySuffixPattern =
  /^\d{4}|^v?\d\.\d+(?:\.\d+)?$|(?:^|[-_.])(?:bac?k|backup|bkp?|copy|defaults?|diff|disabled|dist|dpkg|example|in|new|old|orig|original|patch|rej|rpmnew|rpmsave|sample|save|sw[op]|tmp|ucf|age|asc|enc|gpg|vault|gz|zip|html|json|lock|log|md|out|py|rb|sh|txt|ya?ml|j2|jinja|erb|epp|c?tmpl|tpl|tftpl|template|mustache|hbs)\d*(?:$|[-_.])/i

/** Returns `db1` for `cassandra.yaml.db1`, and nothing for `cassandra.yaml.bak`. */
export function findHostSuffix(path: string): string | undefined {
  const suffix = /^(?:cassandra\.ya?ml|[\w-]{0,99}rackdc\.properties|wg\d\.conf)\.([\w.-]{1,99})$/i.exec(
    baseName(path),
  )?.[1]
  return suffix === undefined || copySuffixPattern.test(suffix) ? undefined : suffix
}

export function stripHostSuffix(path: string): string {
  const suffix = findHostSuffix(path)
  return suffix === undefined ? path : path.slice(0, -suffix.length - 1)
}

/** Cassandra's seed provider is proof enough for a file that the user names or opens, whatever it is called. */
export const isCassandraYamlByContent = (file: SourceFile): boolean =>
  hasSeedProvider(file) && isRenamedCassandraYaml(file)

/** The path must mention Cassandra or racks, because the variables of other programs look much the same. */
export function detectNodeFileByContent(file: SourceFile): NodeFileKind | undefined {
  const { path, text } = file
  if (!/cassandra|(?<![a-z])rack/i.test(path)) return undefined
  if (/\.ya?ml$/i.test(path)) return isRenamedCassandraYaml(file) ? 'cassandra-yaml' : undefined
  if (!path.endsWith('.properties')) return undefined
  const lines = text
    .split('\n')
    .map(line => line.trim())
    .filter(line => /^[^#!]/.test(line))
  const isMostly = (pattern: RegExp): boolean =>
    lines.length > 0 && 2 * lines.filter(line => pattern.test(line)).length >= lines.length
  if (isMostly(/^(?:dc|rack|dc_suffix|prefer_local)[ \t=:]/)) return 'rackdc'
  return isMostly(/^[\d.]{7,15} ?= ?[\w-]{1,99}:[\w-]/) ? 'topology' : undefined
}
