/** The variables for values that a node stores with its data, and what messages call each value. */

import type { StoredProperty } from '../../model/node/stored-values.ts'

export const identityVariables: ReadonlyMap<string, { readonly property: StoredProperty; readonly label: string }> =
  new Map([
    ['CASSANDRA_DC', { property: 'datacenter', label: 'datacenter name' }],
    ['CASSANDRA_DATACENTER', { property: 'datacenter', label: 'datacenter name' }],
    ['CASSANDRA_RACK', { property: 'rack', label: 'rack name' }],
    ['CASSANDRA_CLUSTER_NAME', { property: 'cluster_name', label: 'cluster name' }],
    ['CASSANDRA_NUM_TOKENS', { property: 'num_tokens', label: 'number of tokens' }],
    ['CASSANDRA_ENDPOINT_SNITCH', { property: 'endpoint_snitch', label: 'snitch' }],
  ])
