/** The part of `live/drift-setting` that compares seeds and nested settings, which each version prints differently. */
import { unique } from '../../collections/lists.ts'
import { joinTexts, type Text, text } from '../../format/text.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { getSetting } from '../../model/node/setting.ts'
import { findPrintedSeeds, findPrintedSetting } from '../../model/observed/observed-settings.ts'
import { knownValue } from '../../source/fact.ts'
import { isDeploymentDefault } from '../../source/rendered-file.ts'
import { createSpan } from '../../source/span.ts'
import type { SettingsOutput } from '../../syntax/saved-output/saved-output.ts'
import type { Violation } from '../rule.ts'
import { replaceSpan } from '../shared/line-edits.ts'
import { describeSettingDrift } from './setting-drift-messages.ts'

/** The switches that startup leaves as they are. Paths, ciphers and `optional` are computed or redacted. */
const nestedSettings: readonly string[] = [
  'server_encryption_options.internode_encryption',
  'server_encryption_options.require_client_auth',
  'server_encryption_options.require_endpoint_verification',
  'client_encryption_options.enabled',
  'client_encryption_options.require_client_auth',
  'audit_logging_options.enabled',
  'transparent_data_encryption_options.enabled',
]

/** Cassandra 6.0 also accepts words for `require_client_auth`. */
const normalize = (text: string): string =>
  text
    .toLowerCase()
    .replace(/^required$/, 'true')
    .replace(/^not_required$/, 'false')

export function* checkNestedSettings(node: Node, hasReliableDefaults: boolean): Iterable<Violation> {
  const table = node.observed?.tableSettings
  if (!table) return

  for (const name of nestedSettings) {
    // Cassandra 4.0 prints `server_encryption_options_client_auth`.
    const oldName = name.replace(/\.(?:require_)?/, '_')
    const running = (findPrintedSetting(table, name) ?? findPrintedSetting(table, oldName))?.value
    const configured = getSetting(node, name)
    if (!running || !/^\w{1,20}$/.test(running.value) || configured.kind !== 'known') continue

    const { span } = configured
    const value = String(configured.value)
    const isReliable = hasReliableDefaults || (span !== undefined && !isDeploymentDefault(span))
    if (!isReliable || normalize(value) === normalize(running.value)) continue

    yield {
      span: span ?? node.span,
      effect: 'breaks-later',
      ...describeSettingDrift(node, {
        name,
        running: running.value,
        configured: value,
        isDefault: !span,
        isFromLog: false,
        consequence: 'The next restart will change the value.',
      }),
      help: 'To keep the running value, copy it into the file',
      related: [{ span: running.span, message: 'value on the running node' }],
      entities: [nodeSettingEntity(node, name)],
      relatedEntities: [node],
      fixes: () =>
        span
          ? [{ title: `Set ${name} to ${running.value}`, safe: false, edits: [replaceSpan(span, running.value)] }]
          : [],
    }
  }
}

/** Each seed is a value of its own, because it may be the name of a node. */
const joinSeeds = ([first, ...rest]: readonly string[]): Text =>
  rest.reduce((list, seed) => text`${list},${seed}`, text`${first}`)

export function* checkSeeds(node: Node, outputs: readonly SettingsOutput[]): Iterable<Violation> {
  const running = outputs.map(findPrintedSeeds).find(Boolean)
  const seeds = knownValue(node.seeds) ?? []
  const [first, last] = [seeds[0], seeds.at(-1)]
  if (!running || !first || !last || isDeploymentDefault(first.span)) return

  const configured = seeds.map(({ value }) => value.text).filter(text => text !== '')
  const toKey = (entries: readonly string[]) =>
    unique(entries.map(entry => entry.toLowerCase().replace(/:7000$/, '')))
      .sort()
      .join()

  // A container's entry point replaces the default seed, and may resolve host names.
  const mayBeRewritten =
    toKey(configured) === '127.0.0.1' || (node.deployed && seeds.some(({ value }) => !value.address))
  if (mayBeRewritten || toKey(configured) === toKey(running.value)) return

  const runningList = running.value.join(',')
  const span =
    first.span.file === last.span.file ? createSpan(first.span.file, first.span.start, last.span.end) : undefined
  yield {
    span: span ?? first.span,
    effect: 'informs',
    headline: text`Node ${node} was started with other seeds than its cassandra.yaml has`,
    detail: joinTexts(
      text`It was started with \`${joinSeeds(running.value)}\`, but the file has \`${joinSeeds(configured)}\`.`,
      'After its next restart, the node will use the seeds in the file.',
    ),
    help: 'To keep the seeds that it uses now, copy them into cassandra.yaml',
    related: [{ span: running.span, message: 'value on the running node' }],
    entities: [nodeSettingEntity(node, 'seed_provider')],
    relatedEntities: [node],
    fixes: () =>
      span ? [{ title: `Set the seeds to ${runningList}`, safe: false, edits: [replaceSpan(span, runningList)] }] : [],
  }
}
