/**
 * Whether a YAML text is a cassandra.yaml. Other programs have files of that name, too: Kubernetes, Ansible, compose,
 * CloudFormation.
 */
import { releaseLines } from '../../catalog/releases/release-lines.ts'
import { linesAccepting, topKeys } from '../../catalog/settings-catalogue.ts'
import { baseName, type SourceFile } from '../../source/source-file.ts'
import { editDistance } from '../../strings/nearest-name.ts'

const words = (text: string): readonly string[] => text.trim().split(/\s+/)

/** How names of settings begin that no other program has; `_` and more follow. */
const families = words(`
  back_pressure batch_size batchlog cdc column_index commitlog compaction concurrent counter_cache credentials
  dynamic_snitch hints index_summary internode key_cache memtable native_transport permissions prepared_statements
  repair_session roles row_cache slow_query_log sstable_preemptive stream_throughput streaming tombstone
  transparent_data_encryption user_defined_function
`)

/** Whole names of settings that no other program has. */
const names = words(`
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

/** A key at the beginning of a line, or a class of Cassandra's. */
const keyOrClass = /\bclass_name:[ \t]*["']?org\.apache\.cassandra\.|^([a-z_]+)[ \t]*:/gm

const isTelling = (key: string) =>
  names.includes(key) || families.some(family => key.startsWith(`${family}_`) && key.length > family.length + 1)

/**
 * At least two signs that only Cassandra has; of a file of exactly that name also what can be no other program's.
 * Linear in the text.
 */
export function looksLikeCassandraYaml(file: SourceFile): boolean {
  const text = fromTheMargin(file.text)
  if (countSigns(text) > 1) return findOtherOwner(file) === undefined
  if (!/^cassandra\.ya?ml$/.test(baseName(file.path))) return false
  // A diff's signs, left behind in front of a setting.
  const own = `\n${text}`.replaceAll('\n- ', '\n').slice(1)
  return isNobodyElses(own, countSigns(own))
}

const exporterKey =
  /^(?:lowercaseOutput(?:Name|LabelNames)|(?:whitelist|blacklist|include|exclude)ObjectNames|hostPort|jmxUrl):|^[ \t]*- pattern:/m

/**
 * The Prometheus JMX exporter's rules for Cassandra are commonly called cassandra.yml, and some have Cassandra settings
 * pasted in. A complete cassandra.yaml with exporter rules pasted in is the opposite mistake, which has to be reported.
 */
function isJmxExporterConfiguration({ path, text }: SourceFile): boolean {
  const mayBeExporter = text.includes('pattern:') || text.includes('lowercaseOutput') || text.includes('ObjectNames')
  if (!mayBeExporter || !exporterKey.test(text)) return false
  const isComplete = ['seed_provider', 'partitioner', 'commitlog_sync'].every(key => text.includes(`\n${key}:`))
  return !isComplete || path.endsWith('.yml') || /jmx|exporter|prometheus/i.test(path.split('/').slice(-2).join('/'))
}

const ansibleVariablesPath = /(?:^|\/)(?:group_vars|host_vars|roles\/[^/]+\/(?:vars|defaults))\//

function findOtherOwner(file: SourceFile): 'ansible' | 'jmx-exporter' | undefined {
  if (ansibleVariablesPath.test(file.path)) return 'ansible'
  return isJmxExporterConfiguration(file) ? 'jmx-exporter' : undefined
}

/** The program that reads a file which has the name and some settings of a cassandra.yaml, if that is not Cassandra. */
export function findOwnerOfLookalike(file: SourceFile): ReturnType<typeof findOtherOwner> {
  return countSigns(fromTheMargin(file.text)) > 1 ? findOtherOwner(file) : undefined
}

/** As it reads without the indentation of its first line, which all of it may have: cut out of a manifest. */
function fromTheMargin(text: string): string {
  // What SnakeYAML, too, takes for ends of lines.
  const lines = text.includes('\x85') ? text.replaceAll('\x85', '\n') : text
  const [first] = contentLines(lines)
  const indentation = first === undefined ? '' : first.slice(0, first.search(/[^ \t]/))
  return indentation === '' ? lines : `\n${lines}`.replaceAll(`\n${indentation}`, '\n').slice(1)
}

/** Different signs, counted to two. */
function countSigns(text: string): number {
  const seen = new Set<string>()
  for (const [sign, key] of text.matchAll(keyOrClass))
    if ((key === undefined || isTelling(key)) && seen.add(sign).size === 2) break
  return seen.size
}

/** What no YAML may hold: bytes that are no text. */
const controlCharacter = /[\0-\x08\x0b\x0c\x0e-\x1f]/
/** A manifest of another program that is commented out. */
const othersInComments =
  /^[ \t]*#[# \t-]*(?:apiVersion|kind|services|hosts|Resources|AWSTemplateFormatVersion|openapi|swagger)[ \t]*:/m
/** Begins a list, a flow, a text, a tag, a placeholder: whose it is, the line does not say. */
const opensSomething = /^[-[\]{}$%!&*?|>@`<"'_]/

/**
 * Cassandra would be handed this although it shows no two of its settings: comments only, bytes, words without `key:`,
 * or a torso whose keys are all its own. What other programs call so is a readable mapping or list, or a template.
 */
function isNobodyElses(text: string, signs: number): boolean {
  if (controlCharacter.test(text)) return true
  if (/\{\{|\{%|<%/.test(text)) return false
  const roots: string[] = []
  let lines = 0
  for (const line of contentLines(text)) {
    lines++
    if (opensSomething.test(line)) return false
    const colon = line.search(/:(?:\s|$)/)
    if (!/^[ \t]/.test(line)) roots.push(colon < 0 ? '' : line.slice(0, colon))
    if (roots.length > 50) return false
  }
  if (lines === 0) return !othersInComments.test(text)
  if (roots.every(key => key === '')) return roots.length > 0
  return signs > 0 && roots.every((key, i) => (key === '' ? i === roots.length - 1 : isSetting(key)))
}

/** A setting of some release, or one with a slip of the hand. */
function isSetting(key: string): boolean {
  if (linesAccepting(key).length > 0) return true
  if (key.length < 8 || key.length > 100) return false
  const isNear = (name: string) => editDistance(name, key, 2) === 1
  return releaseLines.some(line => topKeys(line).some(isNear))
}

/** Lines that are neither blank nor a comment nor a document's mark. */
function* contentLines(text: string): Generator<string> {
  let start = text.startsWith('\ufeff') ? 1 : 0
  while (start < text.length) {
    const found = text.indexOf('\n', start)
    const end = found < 0 ? text.length : found
    const line = text.slice(start, end)
    if (!/^[ \t\r]*(?:#|$)|^(?:---|\.\.\.)[ \t\r]*$|^%YAML |^={7}/.test(line)) yield line
    start = end + 1
  }
}
