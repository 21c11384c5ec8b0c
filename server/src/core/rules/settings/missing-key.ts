import { isSince } from '../../catalog/cassandra-version.ts'
import { listSettingAliases } from '../../catalog/settings-catalog.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import { ifDeployed } from '../../format/text.ts'
import { formatList } from '../../format/text-format.ts'
import { fileEntity, nodeSettingEntity } from '../../model/entity.ts'
import { listOmittedSettings, requiredSettings, toWholeFile } from '../../model/node/excerpts.ts'
import { findMisspelledProviderKey } from '../../model/node/identity-settings.ts'
import type { Node } from '../../model/node/node.ts'
import { getNodeStartupErrors, type WithVersionNote } from '../../model/node/settings-validation.ts'
import { knownValue } from '../../source/fact.ts'
import { isWholeFile } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { getSpanText } from '../../source/span.ts'
import type { ParsedCassandraYaml } from '../../syntax/parsed-file.ts'
import type { StartupError } from '../../validation/cassandra-yaml/startup/startup-error.ts'
import { defineRule, type Fix, type FixContext, type Violation } from '../rule.ts'
import { addSetting, offerReplacement } from '../shared/line-edits.ts'
import { findMostCommonSettingLines } from '../shared/neighbor-values.ts'
import { supersededByMalformedAddress } from '../shared/supersessions.ts'
import { getMisspelledSettings } from './key-suggestions.ts'

function isEmptyConfig({ root, keysMayBeElsewhere, problems }: ParsedCassandraYaml): boolean {
  return !root && !keysMayBeElsewhere && problems.length === 0
}

/** Reports a file that is empty or contains only comments. */
function reportEmptyFile(node: Node, file: SourceFile): Violation {
  const firstLine = /\S[^\n]{0,200}/.exec(file.text.slice(0, 10_000))
  const start = firstLine?.index ?? 0
  return {
    effect: 'refuses',
    span: { file, start, end: start + (firstLine?.[0].trimEnd().length ?? 0) },
    headline: 'Cassandra will not start because this file has no settings',
    help: 'Remove the file, or add at least partitioner, commitlog_sync, a snitch and seeds',
    entities: [fileEntity(file)],
    fixes: context => [buildInsertFix(node, requiredSettings, context)],
  }
}

export default defineRule({
  id: 'settings/missing-key',
  scope: 'node',
  effects: ['refuses', 'breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'repair',
  title: 'missing required setting',
  description: joinSentences(
    'Reports a cassandra.yaml without a setting that Cassandra needs to start, such as partitioner.',
    'Also reports an empty cassandra.yaml, a seed list with no usable seed, and a misspelled key inside seed_provider.',
    'A short file that lacks several of them gets a warning as an excerpt, unless a deployment installs it or its siblings are complete.',
  ),
  rationale: joinSentences(
    'Cassandra will not start without a partitioner, commitlog_sync, a snitch and at least one seed.',
    'These settings have no default.',
  ),
  remedy: 'Add the missing settings to cassandra.yaml. Copy their values from the other nodes of the cluster.',
  errorMessages: [
    'Missing required directive CommitLogSync',
    'Missing directive: partitioner',
    'Missing endpoint_snitch directive',
    'The seed provider lists no seeds.',
  ],
  sources: [
    'Cassandra: DatabaseDescriptor, SimpleSeedProvider',
    'Measured with the JAR files of Cassandra 3.11.19, 4.0.19, 4.1.10, 5.0.9 and 6.0-alpha2',
  ],
  supersededBy: [
    { rule: 'seeds/wrong-separator', sharing: 'setting' },
    { rule: 'seeds/port-mismatch', sharing: 'setting' },
    supersededByMalformedAddress,
  ],
  invalid: `
#- cassandra: 4.1
#- cassandra.yaml
cluster_name: prod
#^^^^^^^^^^^ 💡 error[settings/missing-key]: partitioner
endpoint_snitch: SimpleSnitch
commitlog_sync: periodic
commitlog_sync_period: 10s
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
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seed: "10.20.1.11"
#       ^^^^ 💡 warning[settings/missing-key]: seeds
`,
    `
#- cluster: 1x1
#- cassandra: 5.0
#- dc1/db1/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - Seeds: "10.20.1.11"
#       ^^^^^ 💡 warning[settings/missing-key]: seeds
`,
  ],
  valid: '#- cluster: 1x1',
  fixed: {
    replace: 'seeds: 10.0.0.1\n',
    with: 'seeds: 10.0.0.1\npartitioner: org.apache.cassandra.dht.Murmur3Partitioner\n',
  },
  *check(node) {
    if (node.yaml?.template && !isWholeFile(node.yaml.file)) return

    if (node.yaml && isEmptyConfig(node.yaml)) yield reportEmptyFile(node, node.yaml.file)
    const missing = getNodeStartupErrors(node).filter(({ kind }) => kind === 'missing')
    yield* node.yaml?.isExcerpt ? checkExcerpt(node, node.yaml) : checkRequiredSettings(node)

    const typo = findMisspelledProviderKey(node.yaml)
    const atTypo = typo && {
      span: typo.span,
      help: `Did you mean ${code(typo.intended)}?`,
      fixes: () => offerReplacement(typo.span, typo.intended),
    }

    const isAboutProvider = ({ settings }: StartupError) => settings[0]!.startsWith('seed_provider.')
    if (atTypo && !missing.some(isAboutProvider))
      yield {
        ...atTypo,
        effect: 'breaks-later',
        warnsOfOutage: true,
        headline: `The seed provider will ignore the key ${getSpanText(atTypo.span)}, so it has no seed list`,
        entities: [nodeSettingEntity(node, 'seed_provider')],
      }

    for (const error of missing) {
      if (Object.hasOwn(defaultLines, error.check)) continue

      const name = error.settings[0]!
      const isSeedList = error.check === 'no-seed'
      yield {
        span: error.span,
        effect: 'refuses',
        headline: isSeedList
          ? `Cassandra will not start because the seed list "${error.actual}" has no valid address or host name`
          : `Cassandra will not start without the setting ${name}`,
        detail: error.versionNote,
        help: isSeedList ? 'List the addresses of the seed nodes, separated by commas' : `Add ${name}`,
        entities: [nodeSettingEntity(node, name)],
        ...(atTypo && isAboutProvider(error) && { ...atTypo, formerSpan: error.span }),
      }
    }
  },
})

/** Reports all missing top-level settings of a file in one finding. */
function checkRequiredSettings(node: Node): readonly Violation[] {
  const misspelled = getMisspelledSettings(node)
  const missing = getNodeStartupErrors(node).filter(
    ({ kind, check, settings }) =>
      kind === 'missing' && Object.hasOwn(defaultLines, check) && !misspelled.has(settings[0]!),
  )
  return missing.length > 0 ? [reportMissingSettings(node, missing)] : []
}

/** It has the place and the entities of the error for a whole file, so one baseline entry hides either. */
function checkExcerpt(node: Node, yaml: ParsedCassandraYaml): readonly Violation[] {
  return checkRequiredSettings({ ...node, yaml: toWholeFile(yaml) }).map(violation => ({
    ...violation,
    effect: 'breaks-later',
    preventsStart: true,
    headline: 'This file looks like an excerpt, so only the settings in it are checked',
    detail: `As a whole file, it would lack ${formatList(listOmittedSettings(yaml), 5)}, which Cassandra needs to start.`,
    help: "To check the rest, replace it with the node's whole cassandra.yaml",
    cause: 'excerpt',
    entities: violation.entities!.map(entity =>
      entity.kind === 'setting' ? nodeSettingEntity(node, entity.name) : entity,
    ),
    fixes: context => [buildInsertFix(node, listOmittedSettings(yaml), context)],
  }))
}

function reportMissingSettings(node: Node, missing: readonly WithVersionNote<StartupError>[]): Violation {
  const names = missing.map(({ check, settings }) => (check === 'locator' ? 'endpoint_snitch' : settings[0]!))
  const { span, versionNote } = missing[0]!
  return {
    span,
    effect: 'refuses',
    headline: `Cassandra will not start without the ${names.length === 1 ? 'setting' : 'settings'} ${formatList(names, 5)}`,
    detail: versionNote,
    help: ifDeployed(
      `Add ${names.length === 1 ? 'it, with the value' : 'them, with the values'} that the cluster already uses, if any`,
      `Add ${formatList(names, 5)} to the file`,
    ),
    helpVersusFix: 'harmless',
    entities: names.map(name => nodeSettingEntity(node, name)),
    fixes: context => [buildInsertFix(node, names, context)],
  }
}

/** Builds a fix that adds the missing settings, copied from the other nodes or else from the default file. */
function buildInsertFix(node: Node, names: readonly string[], { getClusterNodes }: FixContext): Fix {
  const neighbors = getClusterNodes(node)
  const ownAddress = knownValue(node.addresses.effectiveBroadcast)
  const isSet = (name: string) => node.yaml?.root?.entries.some(({ key }) => key.text === name) === true
  const lines = names.flatMap(name => {
    const neighborLines = findMostCommonSettingLines(neighbors, name)
    const line = neighborLines ?? defaultLines[name]!(ownAddress)
    if (name !== 'commitlog_sync' || !/periodic/.test(line)) return line
    const period = isSince(node.version.series, '4.1')
      ? 'commitlog_sync_period: 10s'
      : 'commitlog_sync_period_in_ms: 10000'
    return listSettingAliases('commitlog_sync_period').some(isSet) ? line : [line, period]
  })
  const { root, file } = node.yaml!
  const end = { file, start: file.text.length, end: file.text.length }
  const newText = `${file.text === '' || file.text.endsWith('\n') ? '' : '\n'}${lines.join('\n')}\n`
  return {
    title: names.length === 1 ? `Add ${lines[0]!.split('\n')[0]}` : `Add ${formatList(names, 5)}`,
    safe: false,
    edits: [root ? addSetting(root.span, lines.join('\n')) : { span: end, newText }],
  }
}

/** Lines from the default cassandra.yaml. A first node is its own seed. */
const defaultLines: { readonly [name: string]: (ownAddress: string | undefined) => string } = {
  commitlog_sync: () => 'commitlog_sync: periodic',
  partitioner: () => 'partitioner: org.apache.cassandra.dht.Murmur3Partitioner',
  endpoint_snitch: () => 'endpoint_snitch: GossipingPropertyFileSnitch',
  locator: () => 'endpoint_snitch: GossipingPropertyFileSnitch',
  seed_provider: (ownAddress = '127.0.0.1') =>
    [
      'seed_provider:',
      '  - class_name: org.apache.cassandra.locator.SimpleSeedProvider',
      '    parameters:',
      `      - seeds: "${ownAddress}"`,
    ].join('\n'),
}
