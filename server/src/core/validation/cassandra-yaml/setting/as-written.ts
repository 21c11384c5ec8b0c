/**
 * A setting as it stands in the file, under any of the names that it has had: a text that nothing was converted in.
 * What a node calls itself is read so, being the same in every release.
 */

import type { VersionSeries } from '../../../catalog/releases/release-lines.ts'
import {
  findConfigProperty,
  findSettingNameInSeries,
  getLatestSettingName,
  rootConfigClass,
} from '../../../catalog/settings-catalogue.ts'
import { absent, type Fact, known, unknown } from '../../../source/fact.ts'
import { containsPlaceholder } from '../../../source/placeholder.ts'
import type { ParsedCassandraYaml } from '../../../syntax/parsed-file.ts'
import { findYamlEntry, type YamlNode } from '../../../syntax/yaml/yaml-tree.ts'
import { getSettingLookup, resolveUnsetSetting } from './resolve-setting.ts'
import { findSettingEntries } from './written-setting.ts'

/**
 * A top-level scalar's text. Known without a span: the default, as the release writes it. Absent: nothing is written
 * and there is no default. Unknown: a placeholder, no plain value, or a template that may set it elsewhere.
 */
export function getRawSetting(
  yaml: ParsedCassandraYaml | undefined,
  series: VersionSeries,
  name: string,
): Fact<string> {
  return withDefault(series, name, readRawText(yaml, series, name))
}

/**
 * The class that a setting names: its plain text, or `class_name` of its block or list. As a simple name when it is
 * Cassandra's own.
 */
export function getRawClassName(
  yaml: ParsedCassandraYaml | undefined,
  series: VersionSeries,
  name: string,
): Fact<string> {
  const fact = withDefault(series, name, readRawText(yaml, series, name, findClassNameNode))
  return fact.kind === 'known' ? known(toSimpleClassName(fact.value), fact.span) : fact
}

/** `org.apache.cassandra.locator.SimpleSnitch` → `SimpleSnitch`; a foreign class keeps its full name. */
export function toSimpleClassName(name: string): string {
  return name.startsWith('org.apache.cassandra.') ? name.slice(name.lastIndexOf('.') + 1) : name
}

/** The default as the release's class of settings has it: `10s`. Undefined without one. */
export function findRawDefault(series: VersionSeries, name: string): string | undefined {
  const nameInSeries = findSettingNameInSeries(series, name)
  const value =
    nameInSeries === undefined ? undefined : findConfigProperty(series, rootConfigClass, nameInSeries)?.property.default
  if (value === undefined || value === null) return undefined
  return typeof value === 'string' ? value : JSON.stringify(value)
}

function withDefault(series: VersionSeries, name: string, fact: Fact<string>): Fact<string> {
  const defaultText = fact.kind === 'absent' ? findRawDefault(series, name) : undefined
  return defaultText === undefined ? fact : known(defaultText)
}

/** `scalarOf` finds the scalar in the value. */
function readRawText(
  yaml: ParsedCassandraYaml | undefined,
  series: VersionSeries,
  name: string,
  selectScalar: (value: YamlNode | undefined) => YamlNode | undefined = value => value,
): Fact<string> {
  if (!yaml) return unknown('no cassandra.yaml')
  const { entry, misnamed, isAmbiguous } = findSettingEntries(
    getSettingLookup(yaml, series),
    resolveUnsetSetting(series, name).settingName,
  )
  const lastEntry = entry ?? misnamed
  if (!lastEntry && yaml.keysSetByImage?.has(getLatestSettingName(name)))
    return unknown(`${name} is set by a script of the image`)
  if (!lastEntry) return yaml.keysMayBeElsewhere || !yaml.root ? unknown(`${name} may be set by the template`) : absent
  if (isAmbiguous) return unknown(`${name} is set in several branches of the template`, lastEntry.key.span)
  const value = selectScalar(lastEntry.value)
  if (!value) return absent
  if (value.kind !== 'scalar') return unknown(`${name} is no plain value`, value.span)
  if (value.placeholder || containsPlaceholder(value.text)) return unknown(`${name} is a placeholder`, value.span)
  const isNull = value.style === 'plain' && /^(?:~|null|Null|NULL|)$/.test(value.text)
  return isNull ? absent : known(value.text, value.span)
}

function findClassNameNode(value: YamlNode | undefined): YamlNode | undefined {
  if (!value || value.kind === 'scalar') return value
  const mapping = value.kind === 'sequence' ? value.items[0] : value
  return mapping?.kind === 'mapping' ? findYamlEntry(mapping, 'class_name')?.value : undefined
}
