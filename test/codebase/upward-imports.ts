/**
 * The imports in `model/` that go against the order of its folders in docs/internals.md, by the importing file. Do not
 * add one: move the shared code down, or the importing code up.
 */
export const upwardImports: Readonly<Record<string, readonly string[]>> = {
  'node/create-node': ['mesh/mesh-interfaces', 'mesh/wireguard-addresses', 'observed/observed-nodes'],
  'node/draft-version': ['observed/observed-nodes'],
  'node/hint-settings': ['observed/observed-settings'],
  'node/identity-settings': ['mesh/wireguard-addresses'],
  'node/non-node-files': ['cluster/cluster-name'],
  'node/setting': ['observed/observed-settings'],
  'node/unnamed-drafts': ['cluster/cluster-name'],
  'node/unused-files': [
    'cluster/cluster-name',
    'cluster/seed-targets',
    'keyspace/gather-keyspaces',
    'keyspace/map-replicas',
  ],
  'mesh/mesh-network': ['cluster/duplicate-endpoints'],
  'cluster/complete-cluster': [
    'client/undecided-datacenter',
    'keyspace/competing-definitions',
    'keyspace/keyspace-settings',
    'keyspace/map-replicas',
  ],
  'cluster/further-nodes': ['keyspace/map-replicas'],
  'cluster/map-datacenters': ['keyspace/competing-definitions', 'keyspace/map-replicas'],
  'cluster/rank-sides': ['observed/cluster-membership'],
  'cluster/seed-map': ['observed/cluster-membership'],
  'cluster/uncovered-seeds': ['observed/cluster-membership'],
  'cluster/unknown-seeds': ['keyspace/map-replicas'],
  'keyspace/logins': ['observed/identity-keys', 'observed/observed-settings'],
  'keyspace/omitted-schemas': ['joins/file-purpose'],
  'keyspace/program-tables': ['client/statement-text', 'joins/query-recipients'],
  'keyspace/schema-fit': ['observed/cluster-membership'],
  'keyspace/script-gaps': ['joins/file-purpose'],
  'keyspace/table-catalog': ['client/entity-mapping', 'joins/file-purpose', 'joins/query-recipients'],
  'joins/application-values': ['client/applications', 'client/code-environment'],
  'joins/databases': ['client/contact-nodes'],
  'joins/development-container': ['client/contact-nodes'],
}
