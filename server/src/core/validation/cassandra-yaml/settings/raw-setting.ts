/**
 * Accessors for the unconverted text of a setting, under any of its current or former names. The settings that identify
 * a node are read this way, because they are the same in every version.
 */

import { toSimpleClassName } from '../../../catalog/bundled-classes.ts'
import {
  findConfigClassProperty,
  findSettingNameInSeries,
  getLatestSettingName,
  rootConfigClass,
} from '../../../catalog/settings-catalog.ts'
import type { VersionSeries } from '../../../catalog/versions/version-series.ts'
import { absent, type Fact, known, unknown } from '../../../source/fact.ts'
import { containsPlaceholder } from '../../../source/placeholder.ts'
import type { ParsedCassandraYaml } from '../../../syntax/parsed-file.ts'
import { findYamlEntry, type YamlNode } from '../../../syntax/yaml/yaml-tree.ts'
import { getSettingLookup, resolveUnsetSetting } from './resolve-setting.ts'
import { findSettingEntries } from './setting-entries.ts'

/**
 * Returns the text of a top-level scalar setting.
 *
 * - Known without a span: the default, in the notation of the version.
 * - Absent: the setting is unset and has no default.
 * - Unknown: the value is a placeholder or not a scalar, or a template may set it elsewhere.
 */
export function getRawSetting(
  yaml: ParsedCassandraYaml | undefined,
  series: VersionSeries,
  name: string,
): Fact<string> {
  return withDefault(series, name, readRawText(yaml, series, name))
}

/**
 * Returns the class that a setting names, either as a scalar or as `class_name` in a mapping or list. Cassandra's own
 * classes are returned by their simple name.
 */
export function getRawClassName(
  yaml: ParsedCassandraYaml | undefined,
  series: VersionSeries,
  name: string,
): Fact<string> {
  const fact = withDefault(series, name, readRawText(yaml, series, name, findClassNameNode))
  return fact.kind === 'known' ? known(toSimpleClassName(fact.value), fact.span) : fact
}

/** Returns the default from the version's `Config` class as text, such as `10s`, or undefined if there is none. */
export function findRawDefault(series: VersionSeries, name: string): string | undefined {
  const nameInSeries = findSettingNameInSeries(series, name)
  const value =
    nameInSeries === undefined
      ? undefined
      : findConfigClassProperty(series, rootConfigClass, nameInSeries)?.property.default
  if (value === undefined || value === null) return undefined
  return typeof value === 'string' ? value : JSON.stringify(value)
}

function withDefault(series: VersionSeries, name: string, fact: Fact<string>): Fact<string> {
  const defaultText = fact.kind === 'absent' ? findRawDefault(series, name) : undefined
  return defaultText === undefined ? fact : known(defaultText)
}

/** Reads the text of a setting from the file. `selectScalar` picks the scalar out of the setting's value. */
function readRawText(
  yaml: ParsedCassandraYaml | undefined,
  series: VersionSeries,
  name: string,
  selectScalar: (value: YamlNode | undefined) => YamlNode | undefined = value => value,
): Fact<string> {
  if (!yaml) return unknown('no cassandra.yaml was found')

  const { entry, misnamed, isAmbiguous } = findSettingEntries(
    getSettingLookup(yaml, series),
    resolveUnsetSetting(series, name).settingName,
  )
  const lastEntry = entry ?? misnamed

  // A missing key means the default only if the file is complete. An image, a template or the rest of an excerpt may
  // still set it.
  if (!lastEntry && yaml.keysSetByImage?.has(getLatestSettingName(name)))
    return unknown(`${name} is set by a script in the container image`)
  if (!lastEntry && yaml.isExcerpt) return unknown(`the excerpt does not show ${name}`)
  if (!lastEntry) return yaml.keysMayBeElsewhere || !yaml.root ? unknown(`${name} may be set by the template`) : absent
  if (isAmbiguous) return unknown(`${name} is set in several branches of the template`, lastEntry.key.span)

  const value = selectScalar(lastEntry.value)
  if (!value) return absent
  if (value.kind !== 'scalar') return unknown(`${name} is not a single value`, value.span)
  if (value.placeholder || containsPlaceholder(value.text))
    return unknown(`the value of ${name} is unknown`, value.span)
  const isNull = value.style === 'plain' && /^(?:~|null|Null|NULL|)$/.test(value.text)
  return isNull ? absent : known(value.text, value.span)
}

function findClassNameNode(value: YamlNode | undefined): YamlNode | undefined {
  if (!value || value.kind === 'scalar') return value
  const mapping = value.kind === 'sequence' ? value.items[0] : value
  return mapping?.kind === 'mapping' ? findYamlEntry(mapping, 'class_name')?.value : undefined
}
