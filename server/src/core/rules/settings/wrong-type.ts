/** Reports a value that does not have the type of its setting. */

import { findEnumConstants } from '../../catalog/settings-catalog.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { joinSentences } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getNodeLoadErrors, getNodeStartupErrors } from '../../model/node/settings-validation.ts'
import { getSpanText } from '../../source/span.ts'
import { computeEditDistance } from '../../strings/closest-name.ts'
import type { LoadError } from '../../validation/cassandra-yaml/load/loaded-value.ts'
import type { StartupError } from '../../validation/cassandra-yaml/startup/startup-error.ts'
import { describeExpectedSetting } from '../../validation/cassandra-yaml/startup/startup-messages.ts'
import { replaceSpan } from '../line-edits.ts'
import { defineRule, type Fix } from '../rule.ts'
import { describeExpectedType, quoteSettingValue } from './setting-messages.ts'

export default defineRule({
  id: 'settings/wrong-type',
  scope: 'node',
  effects: ['refuses'],
  certainty: 'proven',
  versions: 'all',
  title: 'value that is not of the type of its setting',
  rationale:
    'Cassandra reads every value into a typed field: a word where a number must be, an unknown word of a fixed list or a class that it does not have keeps the node down.',
  remedy: 'Write a value of the type that the message names.',
  sources: [
    'Cassandra: Config, YamlConfigurationLoader, FBUtilities',
    'asked of the jars of 3.11.19, 4.0.19, 4.1.10, 5.0.9 and 6.0-alpha2',
  ],
  supersededBy: [{ rule: 'seeds/wrong-separator', sharing: 'setting' }],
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
#                  ^^^^^ error[settings/wrong-type]: refuses to start
`,
  ],
  valid: '#- cluster: 1x1',
  *check(node) {
    for (const error of getNodeLoadErrors(node)) {
      const message = describeLoadError(error, node.version.series)
      if (message !== undefined)
        yield {
          span: error.span,
          message: message + error.suffix,
          entities: [nodeSettingEntity(node, error.path)],
          fixes: () => buildFixes(error, node.version.series),
        }
    }
    for (const error of getNodeStartupErrors(node)) {
      if (error.kind !== 'unknown-class' && error.kind !== 'bad-value') continue
      const suggestion = suggestAcceptedValue(error)
      yield {
        span: error.span,
        message: describeStartupError(error) + error.suffix,
        entities: [nodeSettingEntity(node, error.settings[0]!)],
        fixes: () =>
          suggestion && getSpanText(error.span) === error.actual
            ? [{ title: `Write ${suggestion}`, safe: false, edits: [replaceSpan(error.span, suggestion)] }]
            : [],
      }
    }
  },
})

function describeLoadError(error: LoadError, series: VersionSeries): string | undefined {
  const { kind, path, type, typeArguments } = error
  if (kind === 'never-converted')
    return joinSentences(
      `Cassandra ${series} fails on \`${path}\` whatever its value, since it cannot convert the old name.`,
      'Use the new guardrail instead.',
    )
  if (kind !== 'wrong-type' && kind !== 'wrong-word') return undefined
  return `\`${path}\` must be ${describeExpectedType(series, type, typeArguments)}, ${describeActualValue(error)}; Cassandra refuses to start.`
}

function describeActualValue({ path, text, node }: LoadError): string {
  if (text !== undefined) return `found ${quoteSettingValue(path, text)}`
  if (node?.kind === 'sequence') return 'found a list'
  return node?.kind === 'mapping' ? 'found a block' : 'found nothing that it can read'
}

function describeStartupError({ kind, settings: [name = ''], actual, expected }: StartupError): string {
  return joinSentences(
    `\`${name}\` ${kind === 'unknown-class' ? 'must name a class that the release has' : 'cannot have this value'}` +
      (expected === undefined ? '' : `: ${describeExpectedSetting(expected)}`) +
      (actual === undefined ? '.' : `, found ${quoteSettingValue(name, actual)}.`),
    'Cassandra refuses to start.',
  )
}

function suggestAcceptedValue({ nearest, actual = '', expected }: StartupError): string | undefined {
  return nearest ?? findSimilarValue(actual, expected?.kind === 'names' ? expected.names : [])
}

function buildFixes(error: LoadError, series: VersionSeries): readonly Fix[] {
  const { text, type, span, kind } = error
  if (kind === 'never-converted') return []
  if (text === undefined || type === undefined)
    return type === 'String' && error.node?.kind === 'sequence' ? buildJoinFix(error) : []
  if (type === 'String[]' || type === 'List' || type === 'Set')
    return [{ title: 'Write it as a list', safe: false, edits: [replaceSpan(span, `[${getSpanText(span)}]`)] }]
  const constants = findEnumConstants(series, type) ?? []
  const caseMatch = constants.find(constant => constant.toLowerCase() === text.toLowerCase())
  if (caseMatch) return [{ title: `Write ${caseMatch}`, safe: true, edits: [replaceSpan(span, caseMatch)] }]
  const suggestion = findSimilarValue(text, constants)
  return suggestion ? [{ title: `Write ${suggestion}`, safe: false, edits: [replaceSpan(span, suggestion)] }] : []
}

/** Builds a fix for a list where a string is expected. Joins the items with commas, as in a seed list. */
function buildJoinFix(error: LoadError): readonly Fix[] {
  if (error.node?.kind !== 'sequence') return []
  const texts = error.node.items.flatMap(item => (item?.kind === 'scalar' && !item.placeholder ? [item.text] : []))
  if (texts.length !== error.node.items.length || texts.length === 0 || !error.node.flow) return []
  return [
    { title: 'Write it as one text', safe: true, edits: [replaceSpan(error.span, JSON.stringify(texts.join(',')))] },
  ]
}

function findSimilarValue(text: string, candidates: readonly string[]): string | undefined {
  if (text.length > 100) return undefined
  const simpleName = text.slice(text.lastIndexOf('.') + 1).toLowerCase()
  return candidates.find(
    candidate => computeEditDistance(simpleName, candidate.slice(candidate.lastIndexOf('.') + 1).toLowerCase(), 3) <= 2,
  )
}
