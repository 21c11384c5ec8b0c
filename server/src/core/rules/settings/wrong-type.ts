import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { bulletList, joinParagraphs } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getNodeSettingLoadErrors, getNodeStartupErrors } from '../../model/node/settings-validation.ts'
import { getSpanText } from '../../source/span.ts'
import { computeEditDistance, findClosestName } from '../../strings/closest-name.ts'
import { findAcceptedConstants } from '../../validation/cassandra-yaml/accepted-constants.ts'
import type { SettingLoadError } from '../../validation/cassandra-yaml/load/loaded-value.ts'
import type { StartupError } from '../../validation/cassandra-yaml/startup/startup-error.ts'
import { describeExpectedSetting } from '../../validation/cassandra-yaml/startup/startup-messages.ts'
import { findSpaceSlip } from '../../validation/slips/line-slips.ts'
import { defineRule, type Fix, type ViolationText } from '../rule.ts'
import { findWordSpan, offerReplacement, replaceSpan } from '../shared/line-edits.ts'
import { describeExpectedType, formatSettingValue } from '../shared/setting-values.ts'
import { createSlipFixes } from '../shared/slip-fixes.ts'
import { supersededByMalformedAddress } from '../shared/supersessions.ts'
import { describeBrokenParameters } from './broken-parameters.ts'

export default defineRule({
  id: 'settings/wrong-type',
  scope: 'node',
  effects: ['refuses'],
  certainty: 'proven',
  fixGround: 'repair',
  title: 'setting value of the wrong type',
  description: joinParagraphs(
    'Reports a value in cassandra.yaml that does not fit its setting:',
    bulletList(
      'a value of the wrong type, such as text instead of a number',
      'a word that is not one of the allowed values, such as `Periodic` instead of `periodic`',
      'the name of a class that Cassandra does not include',
    ),
  ),
  rationale:
    'Cassandra will not start if a value has the wrong type, is not allowed, or names a class that it cannot load.',
  remedy: 'Correct the value. The finding shows the expected type or the allowed values.',
  errorMessages: ['Invalid yaml: …', "Unable to find … class '…'"],
  sources: [
    'Cassandra: Config, YamlConfigurationLoader, FBUtilities',
    'Measured with the JAR files of Cassandra 3.11.19, 4.0.19, 4.1.10, 5.0.9 and 6.0-alpha2',
  ],
  supersededBy: [{ rule: 'seeds/wrong-separator', sharing: 'setting' }, supersededByMalformedAddress],
  invalid: `
#- cassandra: 4.1
#- cassandra.yaml
cluster_name: prod
endpoint_snitch: GossipingPropertyFilesnitch
#                ^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 error[settings/wrong-type]: GossipingPropertyFileSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: Periodic
#               ^^^^^^^^ 💡 error[settings/wrong-type]: periodic
commitlog_sync_period: 10s
auto_snapshot: 1
#              ^ error[settings/wrong-type]: true or false
data_file_directories: /var/lib/cassandra/data
#                      ^^^^^^^^^^^^^^^^^^^^^^^ 💡 error[settings/wrong-type]: a list
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 10.0.0.1
`,
  moreInvalid: [
    `
#- cluster: 1x1
#- cassandra: 5.0
#- dc1/db1/cassandra.yaml (patch)
sstable:
  selected_format: btree
#                  ^^^^^ error[settings/wrong-type]: will not start
`,
  ],
  valid: '#- cluster: 1x1',
  fixed: [
    { replace: 'GossipingPropertyFilesnitch', with: 'GossipingPropertyFileSnitch' },
    { replace: 'Periodic', with: 'periodic' },
    { replace: '/var/lib/cassandra/data', with: '[/var/lib/cassandra/data]' },
  ],
  *check(node) {
    for (const error of getNodeSettingLoadErrors(node)) {
      const wording = describeLoadError(error, node.version.series)
      if (wording)
        yield {
          span: error.span,
          ...wording,
          detail: error.versionNote,
          entities: [nodeSettingEntity(node, error.path)],
          fixes: () => buildFixes(error, node.version.series),
          ...describeBrokenParameters(error),
        }
    }

    for (const error of getNodeStartupErrors(node)) {
      if (error.kind !== 'unknown-class' && error.kind !== 'bad-value') continue

      const suggestion = suggestAcceptedValue(error)
      const problem = error.kind === 'unknown-class' ? 'unknown class name' : 'invalid value'
      const title = `Replace the ${problem} with ${suggestion}`
      yield {
        span: error.span,
        ...describeStartupError(error),
        helpVersusFix: 'vaguer',
        detail: error.versionNote,
        entities: [nodeSettingEntity(node, error.settings[0]!)],
        fixes: () => {
          const span =
            getSpanText(error.span) === error.actual ? error.span : findWordSpan(error.span, error.actual ?? '')
          return suggestion && span ? [{ title, safe: false, edits: [replaceSpan(span, suggestion)] }] : []
        },
      }
    }
  },
})

function describeLoadError(error: SettingLoadError, series: VersionSeries): ViolationText | undefined {
  const { kind, path, type, typeArguments } = error
  if (kind === 'never-converted')
    return {
      headline: `Cassandra ${series} will not start because it cannot convert any value of the old setting ${path}`,
      help: 'Use the guardrail that replaces it',
    }
  if (kind !== 'wrong-type' && kind !== 'wrong-word') return undefined
  return {
    headline: `Cassandra will not start because ${path} ${describeActualValue(error)}`,
    help: `Use ${describeExpectedType(series, type, typeArguments)}`,
  }
}

function describeActualValue({ path, text, node }: SettingLoadError): string {
  if (text !== undefined) return `cannot be ${formatSettingValue(path, text)}`
  if (node?.kind === 'sequence') return 'cannot be this list'
  return node?.kind === 'mapping' ? 'cannot be this mapping' : 'has a value that cannot be read'
}

function describeStartupError({ kind, settings: [name = ''], actual, expected }: StartupError): ViolationText {
  const problem = kind === 'unknown-class' ? 'names a class that this version does not have' : 'has an invalid value'
  const actualText = actual === undefined ? '' : ` (${formatSettingValue(name, actual)})`
  return {
    headline: `Cassandra will not start because ${name} ${problem}${actualText}`,
    help: expected ? `Use a value that is ${describeExpectedSetting(expected)}` : 'Correct the value',
  }
}

function suggestAcceptedValue({ nearest, actual = '', expected }: StartupError): string | undefined {
  return nearest ?? findSimilarValue(actual, expected?.kind === 'names' ? expected.names : [])
}

function buildFixes(error: SettingLoadError, series: VersionSeries): readonly Fix[] {
  const { text, type, span, kind } = error
  if (kind === 'never-converted') return []
  if (text === undefined || type === undefined)
    return type === 'String' && error.node?.kind === 'sequence'
      ? buildJoinFix(error)
      : createSlipFixes(findSpaceSlip(span))
  if (type === 'String[]' || type === 'List' || type === 'Set')
    return [{ title: 'Convert the value to a list', safe: false, edits: [replaceSpan(span, `[${getSpanText(span)}]`)] }]
  const constants =
    findAcceptedConstants(series, { name: error.path, type }) ??
    (type.toLowerCase() === 'boolean' ? ['true', 'false'] : [])
  const caseMatch = constants.find(constant => constant.toLowerCase() === text.toLowerCase())
  if (caseMatch) return [{ title: `Replace with ${caseMatch}`, safe: true, edits: [replaceSpan(span, caseMatch)] }]
  return offerReplacement(span, findSimilarValue(text, constants) ?? /^(\d{1,19})[,;]$/.exec(text)?.[1])
}

/** Builds a fix for a list where a string is expected. Joins the items with commas, as in a seed list. */
function buildJoinFix(error: SettingLoadError): readonly Fix[] {
  if (error.node?.kind !== 'sequence') return []
  const texts = error.node.items.flatMap(item => (item?.kind === 'scalar' && !item.placeholder ? [item.text] : []))
  if (texts.length !== error.node.items.length || texts.length === 0 || !error.node.flow) return []
  return [
    {
      title: 'Convert the list to a comma-separated string',
      safe: true,
      edits: [replaceSpan(error.span, JSON.stringify(texts.join(',')))],
    },
  ]
}

function findSimilarValue(text: string, candidates: readonly string[]): string | undefined {
  const getSimpleName = (name: string) => name.slice(name.lastIndexOf('.') + 1).toLowerCase()
  const closest = findClosestName(getSimpleName(text), candidates.map(getSimpleName))
  const isClose = closest !== undefined && computeEditDistance(getSimpleName(text), closest, 3) <= 2
  return isClose ? candidates.find(candidate => getSimpleName(candidate) === closest) : undefined
}
