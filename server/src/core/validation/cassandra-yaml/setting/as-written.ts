/**
 * A setting as it stands in the file, under any of the names that it has had: a text that nothing was converted in.
 * What a node calls itself is read so, being the same in every release.
 */

import type { ReleaseLine } from '../../../catalog/releases/release-lines.ts'
import { findProperty, nameInLine, newestName, topClass } from '../../../catalog/settings-catalogue.ts'
import { absent, type Fact, known, unknown } from '../../../source/fact.ts'
import { holdsPlaceholder } from '../../../source/placeholder.ts'
import type { ParsedCassandraYaml } from '../../../syntax/parsed-file.ts'
import { entryOf, type YamlNode } from '../../../syntax/yaml/yaml-tree.ts'
import { askedFile, unsetSetting } from './resolve-setting.ts'
import { writtenSetting } from './written-setting.ts'

/**
 * A top-level scalar's text. Known without a span: the default, as the release writes it. Absent: nothing is written
 * and there is no default. Unknown: a placeholder, no plain value, or a template that may set it elsewhere.
 */
export function settingAsWritten(yaml: ParsedCassandraYaml | undefined, line: ReleaseLine, name: string): Fact<string> {
  return withDefault(line, name, writtenText(yaml, line, name))
}

/**
 * The class that a setting names: its plain text, or `class_name` of its block or list. As a simple name when it is
 * Cassandra's own.
 */
export function classAsWritten(yaml: ParsedCassandraYaml | undefined, line: ReleaseLine, name: string): Fact<string> {
  const fact = withDefault(line, name, writtenText(yaml, line, name, classNameNode))
  return fact.kind === 'known' ? known(simpleClassName(fact.value), fact.span) : fact
}

/** `org.apache.cassandra.locator.SimpleSnitch` → `SimpleSnitch`; a foreign class keeps its full name. */
export function simpleClassName(name: string): string {
  return name.startsWith('org.apache.cassandra.') ? name.slice(name.lastIndexOf('.') + 1) : name
}

/** The default as the release's class of settings has it: `10s`. Undefined without one. */
export function defaultAsWritten(line: ReleaseLine, name: string): string | undefined {
  const own = nameInLine(line, name)
  const value = own === undefined ? undefined : findProperty(line, topClass, own)?.property.default
  if (value === undefined || value === null) return undefined
  return typeof value === 'string' ? value : JSON.stringify(value)
}

function withDefault(line: ReleaseLine, name: string, fact: Fact<string>): Fact<string> {
  const usual = fact.kind === 'absent' ? defaultAsWritten(line, name) : undefined
  return usual === undefined ? fact : known(usual)
}

/** `scalarOf` finds the scalar in the value. */
function writtenText(
  yaml: ParsedCassandraYaml | undefined,
  line: ReleaseLine,
  name: string,
  scalarOf: (value: YamlNode | undefined) => YamlNode | undefined = value => value,
): Fact<string> {
  if (!yaml) return unknown('no cassandra.yaml')
  const { entry, misnamed, inBranches } = writtenSetting(askedFile(yaml, line), unsetSetting(line, name).asked)
  const last = entry ?? misnamed
  if (!last && yaml.keysElsewhere?.has(newestName(name))) return unknown(`${name} is set by a script of the image`)
  if (!last) return yaml.keysMayBeElsewhere || !yaml.root ? unknown(`${name} may be set by the template`) : absent
  if (inBranches) return unknown(`${name} is set in several branches of the template`, last.key.span)
  const value = scalarOf(last.value)
  if (!value) return absent
  if (value.kind !== 'scalar') return unknown(`${name} is no plain value`, value.span)
  if (value.placeholder || holdsPlaceholder(value.text)) return unknown(`${name} is a placeholder`, value.span)
  const isNull = value.style === 'plain' && /^(?:~|null|Null|NULL|)$/.test(value.text)
  return isNull ? absent : known(value.text, value.span)
}

function classNameNode(value: YamlNode | undefined): YamlNode | undefined {
  if (!value || value.kind === 'scalar') return value
  const mapping = value.kind === 'sequence' ? value.items[0] : value
  return mapping?.kind === 'mapping' ? entryOf(mapping, 'class_name')?.value : undefined
}
