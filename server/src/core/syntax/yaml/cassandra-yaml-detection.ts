/**
 * Detects whether a YAML file is a cassandra.yaml. Kubernetes, Ansible, Compose and CloudFormation projects also have
 * files with that name.
 */

import { listSeriesWithSetting, listTopLevelSettings } from '../../catalog/settings-catalog.ts'
import { allVersionSeries } from '../../catalog/versions/version-series.ts'
import { baseName, dirName, type SourceFile } from '../../source/source-file.ts'
import { computeEditDistance } from '../../strings/closest-name.ts'

const splitWords = (text: string): readonly string[] => text.trim().split(/\s+/)

/** Prefixes of setting names that no other program uses. In a setting name, `_` and more text follow. */
const distinctivePrefixes = splitWords(`
  back_pressure batch_size batchlog cdc column_index commitlog compaction concurrent counter_cache credentials
  dynamic_snitch hints index_summary internode key_cache memtable native_transport permissions prepared_statements
  repair_session roles row_cache slow_query_log sstable_preemptive stream_throughput streaming tombstone
  transparent_data_encryption user_defined_function
`)

/** Complete setting names that no other program uses. */
const distinctiveNames = splitWords(`
  cluster_name num_tokens initial_token partitioner endpoint_snitch initial_location_provider seed_provider
  listen_address listen_interface broadcast_address rpc_address rpc_interface broadcast_rpc_address
  storage_port ssl_storage_port start_native_transport phi_convict_threshold
  data_file_directories saved_caches_directory disk_failure_policy commit_failure_policy trickle_fsync
  hinted_handoff_enabled max_hint_window max_hint_window_in_ms
  read_request_timeout read_request_timeout_in_ms write_request_timeout write_request_timeout_in_ms
  range_request_timeout range_request_timeout_in_ms request_timeout request_timeout_in_ms
  authenticator authorizer role_manager server_encryption_options client_encryption_options
  auto_bootstrap auto_snapshot incremental_backups snapshot_before_compaction
`)

/** Matches a key at the start of a line, or a Cassandra class name. */
const keyOrClassPattern = /\bclass_name:[ \t]*["']?org\.apache\.cassandra\.|^([a-z_]+)[ \t]*:/gm

const isDistinctiveKey = (key: string) =>
  distinctiveNames.includes(key) ||
  distinctivePrefixes.some(prefix => key.startsWith(`${prefix}_`) && key.length > prefix.length + 1)

/**
 * Returns whether a file has at least two markers that are unique to Cassandra. A file named exactly cassandra.yaml
 * also qualifies if it cannot belong to any other program. Runs in linear time.
 */
export function looksLikeCassandraYaml(file: SourceFile): boolean {
  const text = dedent(file.text)
  if (countMarkers(text) > 1) return findOtherOwner(file) === undefined
  if (!/^cassandra\.ya?ml$/.test(baseName(file.path))) return isAddressFragment(file)
  if (hasOwnSetting(file, text)) return true
  // Remove diff markers that were left in front of a setting.
  const cleaned = `\n${text}`.replaceAll('\n- ', '\n').slice(1)
  return isCassandraByElimination(cleaned, countMarkers(cleaned))
}

/** Other programs and clients have these settings too. */
const sharedNames = splitWords(`
  cluster_name partitioner listen_address listen_interface broadcast_address rpc_address storage_port
  request_timeout request_timeout_in_ms authenticator authorizer native_transport_port
`)

/** Matches a key of a manifest, of Helm values, of a monitoring agent or of Ansible variables. */
const foreignKeyPattern = /^(?:apiVersion|kind|services|image|hosts?|instances|contact_points|keyspace|cassandra\w*):/m

/** Checks for a cassandra.yaml with a setting that only Cassandra has, and no sign of another program. */
function hasOwnSetting(file: SourceFile, text: string): boolean {
  if (!file.path.endsWith('.yaml') || findOtherOwner(file) || foreignKeyPattern.test(text)) return false
  if (['vars', 'defaults'].includes(baseName(dirName(file.path)))) return false
  return [...text.matchAll(keyOrClassPattern)].some(
    ([, key = '']) =>
      (isDistinctiveKey(key) || key.split('_').length > 2) &&
      !sharedNames.includes(key) &&
      listSeriesWithSetting(key).length > 0,
  )
}

/** Under another name, a file needs a seed provider, or an address and nothing but settings. */
export const isRenamedCassandraYaml = (file: SourceFile): boolean =>
  !/scylla/i.test(file.path) &&
  (/^seed_provider:/m.test(file.text) ? looksLikeCassandraYaml(file) : isAddressFragment(file))

const isAddressFragment = (file: SourceFile): boolean =>
  /^listen_address:/m.test(file.text) &&
  !/^cluster_name:/m.test(file.text) &&
  !findOtherOwner(file) &&
  isCassandraByElimination(file.text, 1)

const exporterKeyPattern =
  /^(?:lowercaseOutput(?:Name|LabelNames)|(?:whitelist|blacklist|include|exclude)ObjectNames|hostPort|jmxUrl):|^[ \t]*- pattern:/m

/**
 * The Prometheus JMX exporter's rules for Cassandra are commonly called cassandra.yml, and some have Cassandra settings
 * pasted in. A complete cassandra.yaml with exporter rules pasted in is the opposite mistake, which has to be reported.
 */
function isJmxExporterConfiguration({ path, text }: SourceFile): boolean {
  const mayBeExporter = text.includes('pattern:') || text.includes('lowercaseOutput') || text.includes('ObjectNames')
  if (!mayBeExporter || !exporterKeyPattern.test(text)) return false
  const isComplete = ['seed_provider', 'partitioner', 'commitlog_sync'].every(key => text.includes(`\n${key}:`))
  return !isComplete || path.endsWith('.yml') || /jmx|exporter|prometheus/i.test(path.split('/').slice(-2).join('/'))
}

const ansibleVariablesPattern = /(?:^|\/)(?:group_vars|host_vars|roles\/[^/]+\/(?:vars|defaults))\//

function findOtherOwner(file: SourceFile): 'ansible' | 'jmx-exporter' | undefined {
  if (ansibleVariablesPattern.test(file.path)) return 'ansible'
  return isJmxExporterConfiguration(file) ? 'jmx-exporter' : undefined
}

/**
 * Returns the program that owns a file with the name and some settings of a cassandra.yaml, if that program is not
 * Cassandra.
 */
export function findLookalikeYamlProduct(file: SourceFile): ReturnType<typeof findOtherOwner> {
  return countMarkers(dedent(file.text)) > 1 ? findOtherOwner(file) : undefined
}

/**
 * Removes the indentation of the first line from all lines. A file that was copied out of a manifest may be indented
 * throughout.
 */
function dedent(text: string): string {
  // SnakeYAML also treats NEL (U+0085) as a line break.
  const normalized = text.includes('\x85') ? text.replaceAll('\x85', '\n') : text
  const [first] = readContentLines(normalized)
  const indentation = first === undefined ? '' : first.slice(0, first.search(/[^ \t]/))
  return indentation === '' ? normalized : `\n${normalized}`.replaceAll(`\n${indentation}`, '\n').slice(1)
}

/** Counts the distinct Cassandra markers, up to two. */
function countMarkers(text: string): number {
  const seen = new Set<string>()
  for (const [marker, key] of text.matchAll(keyOrClassPattern))
    if ((key === undefined || isDistinctiveKey(key)) && seen.add(marker).size === 2) break
  return seen.size
}

/** Matches binary data, which YAML does not allow. */
const controlCharacterPattern = /[\0-\x08\x0b\x0c\x0e-\x1f]/
/** Matches another program's manifest that is commented out. */
const commentedManifestPattern =
  /^[ \t]*#[# \t-]*(?:apiVersion|kind|services|hosts|Resources|AWSTemplateFormatVersion|openapi|swagger)[ \t]*:/m
/**
 * Matches the start of a sequence, flow collection, scalar, tag or placeholder. Such a line does not show which program
 * owns the file.
 */
const indicatorPattern = /^[-[\]{}$%!&*?|>@`<"'_]/

/**
 * Returns whether a file with fewer than two Cassandra markers is still meant for Cassandra.
 *
 * That is the case for a file with only comments, binary data or words without `key:`, and for an incomplete file whose
 * keys are all Cassandra settings. Files of other programs with this name are valid mappings or sequences, or
 * templates.
 */
function isCassandraByElimination(text: string, markerCount: number): boolean {
  if (controlCharacterPattern.test(text)) return true
  if (/\{\{|\{%|<%/.test(text)) return false
  const rootKeys: string[] = []
  let lineCount = 0
  for (const line of readContentLines(text)) {
    lineCount++
    if (indicatorPattern.test(line)) return false
    const colon = line.search(/:(?:\s|$)/)
    if (!/^[ \t]/.test(line)) rootKeys.push(colon < 0 ? '' : line.slice(0, colon))
  }
  if (lineCount === 0) return !commentedManifestPattern.test(text)
  // Pages of words without a key are no attempt at YAML.
  if (rootKeys.every(key => key === '')) return rootKeys.length > 0 && rootKeys.length <= 50
  return markerCount > 0 && rootKeys.every((key, i) => (key === '' ? i === rootKeys.length - 1 : isSetting(key)))
}

/** Returns whether a key is a setting of some Cassandra version, allowing for one typo. */
function isSetting(key: string): boolean {
  if (listSeriesWithSetting(key).length > 0) return true
  if (key.length < 8 || key.length > 100) return false
  const isOneEditAway = (name: string) => computeEditDistance(name, key, 2) === 1
  return allVersionSeries.some(series => listTopLevelSettings(series).some(isOneEditAway))
}

/** Yields the lines that are not empty, comments or document markers. */
function* readContentLines(text: string): Generator<string> {
  let start = text.startsWith('\ufeff') ? 1 : 0
  while (start < text.length) {
    const newline = text.indexOf('\n', start)
    const end = newline < 0 ? text.length : newline
    const line = text.slice(start, end)
    if (!/^[ \t\r]*(?:#|$)|^(?:---|\.\.\.)[ \t\r]*$|^%YAML |^={7}/.test(line)) yield line
    start = end + 1
  }
}
