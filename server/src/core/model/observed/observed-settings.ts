/** Reads the settings that a node logged at startup or shows in `system_views.settings`. */
import { memoize, memoizeByKey } from '../../cache/memoize.ts'
import { acceptsSetting, listSettingAliases } from '../../catalog/settings-catalog.ts'
import { allVersionSeries } from '../../catalog/versions/version-series.ts'
import { type Fact, type Known, known, unknown } from '../../source/fact.ts'
import { type Located, located } from '../../source/span.ts'
import type { SettingsOutput } from '../../syntax/saved-output/saved-output.ts'
import { parseCassandraYaml } from '../../syntax/yaml/cassandra-yaml.ts'
import {
  findDefaultSettingClass,
  getEffectiveSetting,
  type SettingValue,
} from '../../validation/cassandra-yaml/settings/effective-setting.ts'
import type { ObservedNode } from './observed.ts'

const indexSettings = memoize(
  ({ settings }: SettingsOutput) => new Map(settings.map(setting => [setting.name.value, setting])),
)

/** Lists the outputs that show the settings of a node. The first takes precedence. */
export const listSettingsOutputs = (observed: ObservedNode | undefined): readonly SettingsOutput[] =>
  [observed?.tableSettings, observed?.logSettings].filter(output => output !== undefined)

/** Finds a setting as printed, under its newest name if the output has several. Old names have rounded values. */
export function findPrintedSetting(
  output: SettingsOutput,
  name: string,
): { readonly name: string; readonly value: Located<string> } | undefined {
  const settings = indexSettings(output)
  for (const alias of listSettingAliases(name)) {
    const setting = settings.get(`${alias}.class_name`) ?? settings.get(alias)
    if (!setting) continue
    // A class is printed with its parameters, as in `PasswordAuthenticator{}`. Those of the seed provider matter.
    const { value: text, span } = setting.value
    const keepsText = alias === 'seed_provider' || alias === 'cluster_name'
    const className = keepsText ? undefined : /^([\w.$]{1,200})(?:\{.{0,2000}\}|null)$/.exec(text)?.[1]
    return { name: alias, value: located(className ?? text, span) }
  }
  return undefined
}

/** Finds the seeds in `CLASS{seeds=a,b}`, `{seeds=a,b}` or, from Cassandra 6.0, `{"seeds":"a,b"}`. */
export function findPrintedSeeds(output: SettingsOutput): Located<readonly string[]> | undefined {
  const settings = indexSettings(output)
  const printed = (settings.get('seed_provider.parameters') ?? settings.get('seed_provider'))?.value
  const list = printed && /^[\w.$]*\{"?seeds(?:=|":")([\w.:,[\] -]+)"?\}/.exec(printed.value)?.[1]
  if (!printed || !list) return undefined
  return located(
    list
      .split(',')
      .map(seed => seed.trim())
      .filter(Boolean),
    printed.span,
  )
}

/** The full table has several hundred rows. A shorter one is the result of a WHERE or LIMIT clause. */
const minFullTableSize = 100

/** Checks whether a class setting that the output lacks is null on the node. */
function listsAllSettings({ isIncomplete, settings }: SettingsOutput): boolean {
  return !isIncomplete && settings.length > minFullTableSize
}

/**
 * Returns a setting in the units of `getSetting`, or undefined if the output does not have it. The printed text is
 * loaded like a line of cassandra.yaml, so that names and units are resolved in one place.
 */
const readSetting = memoizeByKey((output: SettingsOutput, name: string): Fact<SettingValue> | undefined => {
  const printed = findPrintedSetting(output, name)
  if (!printed) return undefined
  const { value: text, span } = printed.value
  const series = allVersionSeries.findLast(candidate => acceptsSetting(candidate, printed.name))
  const scalar = /^(?:[\w./$-]{1,500}|\[[\w ,./-]{0,2000}\])$/.test(text) ? text : JSON.stringify(text)
  const yaml = parseCassandraYaml({ path: 'cassandra.yaml', text: `${printed.name}: ${scalar}\n` })
  const fact = series && getEffectiveSetting(yaml, series, name)
  return fact?.kind === 'known' ? known(fact.value, span) : unknown(`the printed ${name} cannot be read`, span)
})

/** Returns a setting from the first of the outputs that has it. */
export function findObservedSetting(outputs: readonly SettingsOutput[], name: string): Known<SettingValue> | undefined {
  for (const output of outputs) {
    const fact = readSetting(output, name)
    if (fact) return fact.kind === 'known' ? fact : undefined
  }
  const defaultClass = findDefaultSettingClass(name)
  const fullList = outputs.find(listsAllSettings)
  return defaultClass === undefined || !fullList ? undefined : known(defaultClass, fullList.span)
}
