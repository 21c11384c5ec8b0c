/** The values that a node keeps with its data, or finds its data by, from its first start on, even a failed one. */

import type { SavedStateProperty } from '../../catalog/saved-state.ts'
import { absent, type Fact, known, knownValue } from '../../source/fact.ts'
import type { Located } from '../../source/span.ts'
import { findPropertyEntry } from '../../syntax/properties/properties.ts'
import type { Cluster } from '../cluster/cluster.ts'
import type { Node } from './node.ts'
import { getSetting } from './setting.ts'

export type StoredValue = Fact<string | number>

const fromSetting =
  (name: string) =>
  (node: Node): StoredValue => {
    const fact = getSetting(node, name)
    return fact.kind === 'known' ? known(String(fact.value), fact.span) : fact
  }

/** The snitch matters only where the files do not show which location it gives. */
const readOpaqueSnitch = ({ snitch, location }: Node): StoredValue =>
  location.datacenter.kind === 'known' ? absent : snitch

/** No node has stored a name that Foretell made up for a counted rack. */
const readRack = ({ location: { rack }, draft: { listed } }: Node): StoredValue =>
  listed?.hasCountedRack && rack.kind === 'known' && rack.span === listed.rack?.span ? absent : rack

function readDatacenterSuffix({ rackdc }: Node): StoredValue {
  const entry = rackdc && findPropertyEntry(rackdc, 'dc_suffix')
  return entry ? known(entry.value, entry.valueSpan) : absent
}

/** `UPGRADING` is the step that every node may take next. */
function readFinalCompatibilityMode(node: Node): StoredValue {
  const mode = fromSetting('storage_compatibility_mode')(node)
  return knownValue(mode) === 'UPGRADING' ? absent : mode
}

export const storedValueReaders = {
  cluster_name: ({ clusterName }: Node): StoredValue => clusterName,
  partitioner: ({ partitioner }: Node): StoredValue => partitioner,
  num_tokens: ({ tokenCount }: Node): StoredValue => tokenCount,
  initial_token: fromSetting('initial_token'),
  datacenter: ({ location }: Node): StoredValue => location.datacenter,
  rack: readRack,
  endpoint_snitch: readOpaqueSnitch,
  dc_suffix: readDatacenterSuffix,
  storage_compatibility_mode: readFinalCompatibilityMode,
  data_file_directories: fromSetting('data_file_directories'),
  local_system_data_file_directory: fromSetting('local_system_data_file_directory'),
  commitlog_directory: fromSetting('commitlog_directory'),
  hints_directory: fromSetting('hints_directory'),
} as const

export type StoredProperty = keyof typeof storedValueReaders

const toFact = <T>(value: Located<T> | undefined): Fact<T> => (value ? known(value.value, value.span) : absent)

/** Returns what saved output shows that a node runs with. */
export function readObservedValues(
  { observed: observedCluster }: Cluster,
  { observed }: Pick<Node, 'observed'>,
): { readonly [P in SavedStateProperty]: StoredValue } {
  // Without gossip about a down node, nodetool can show a default location for it.
  const location = observed?.views.find(
    ({ record }) => record.datacenter && (record.state?.value !== 'down' || record.loadBytes !== undefined),
  )?.record
  return {
    cluster_name: toFact(observed && observedCluster?.clusterName),
    partitioner: toFact(observed && observedCluster?.partitioner),
    num_tokens: toFact(observed?.tokenCount),
    datacenter: toFact(location?.datacenter),
    rack: toFact(location?.rack),
  }
}
