/** Keyspaces and tables that are missing, rejected, or not the same on all nodes. */

import { capitalize } from '../../../format/text-format.ts'
import { cause, type KnownError, nameOrThe, tagged } from '../known-error.ts'
import { missingKeyspace, mixedVersions, nodesDown, schemasDiffer } from './shared-causes.ts'

export const schemaErrors: readonly KnownError[] = [
  {
    kind: 'client',
    messages: [
      'Keyspace * does not exist',
      "Keyspace * doesn't exist",
      'Keyspace does not exist',
      'Invalid keyspace',
      'InvalidKeyspaceException',
      'Unknown keyspace',
      'in non existing keyspace',
    ],
    meaning: ({ keyspace }) => `The node does not have ${nameOrThe('keyspace', keyspace)}.`,
    causes: [
      missingKeyspace,
      cause(
        'The client reached another cluster, or the node lost its data.',
        'Check `nodetool describecluster`, and the volume.',
        'deploy/data-not-persistent',
      ),
    ],
  },
  {
    kind: 'query',
    messages: ['No keyspace has been specified'],
    meaning: 'The statement names a table without a keyspace, and the session has none.',
    causes: [
      cause(
        "The client's keyspace is not set, or is set under a key that it does not read.",
        'Set it, or write `keyspace.table`.',
        'client/setting-ignored',
      ),
    ],
  },
  {
    kind: 'query',
    messages: [
      'unconfigured table',
      'unconfigured columnfamily',
      'table * does not exist',
      'table *.* does not exist',
      "Table *.* doesn't exist",
    ],
    meaning: ({ table }) => `The node does not have ${nameOrThe('table', table)}.`,
    causes: [
      {
        ...cause(
          'The table was not created, or has another keyspace or name.',
          'Look for it in `DESCRIBE TABLES`, and run the schema scripts before the client starts. Names without double quotes become lower case.',
        ),
        tag: 'missing-table',
      },
      schemasDiffer,
    ],
  },
  {
    kind: 'query',
    messages: [
      'Undefined column name',
      'Undefined name * in selection clause',
      'Undefined name * in where clause',
      'Unknown identifier',
    ],
    meaning: 'The table does not have a column that the statement names.',
    causes: [
      {
        ...cause(
          'A migration has not run, or the name is spelled differently.',
          'Compare it with `DESCRIBE TABLE`. Names need double quotes to keep capitals, and strings need single quotes.',
          'cql/unknown-column',
        ),
        queryErrors: ['unknown-column'],
      },
      schemasDiffer,
    ],
  },
  {
    kind: 'query',
    messages: [
      'Cannot add existing keyspace',
      'Cannot add already existing table',
      'Keyspace * already exists',
      'Table *.* already exists',
      'Object *.* already exists',
      'A user type with name * already exists',
      'A user type of name * already exists',
    ],
    meaning: 'The statement creates something that already exists.',
    causes: [
      cause(
        'The script ran before, or runs in several clients.',
        'Add `IF NOT EXISTS`, and run it from one client.',
        'cql/schema-rejected',
      ),
    ],
  },
  {
    kind: 'query',
    messages: ['Index * already exists'],
    meaning: 'The keyspace already has an index with this name, on this table or on another.',
    causes: [
      cause(
        'Another table of the keyspace has an index with this name.',
        'Choose another name. With `IF NOT EXISTS`, Cassandra would skip the new index without an error.',
        'cql/schema-rejected',
      ),
      cause(
        'The script ran before, or runs in several clients.',
        'If `DESCRIBE INDEX` shows the same table, add `IF NOT EXISTS`, and run the script from one client.',
      ),
    ],
  },
  {
    kind: 'query',
    messages: ['Column with name * already exists', 'conflicts with an existing column'],
    meaning: 'The statement adds a column that the table already has.',
    causes: [
      {
        ...cause(
          'The script ran before, or runs in several clients.',
          'Write `ADD IF NOT EXISTS`, and run it from one client.',
          'cql/schema-rejected',
        ),
        before: [
          '4.1',
          'Compare the script with `DESCRIBE TABLE`, run only what is missing, and do so from one client.',
        ],
      },
    ],
  },
  {
    kind: 'query',
    messages: ['Unrecognized strategy option … passed to NetworkTopologyStrategy'],
    meaning: ({ datacenter }) =>
      `${capitalize(nameOrThe('datacenter', datacenter))} in the replication of the keyspace has no node.`,
    causes: [
      tagged(
        'datacenter-misnamed',
        cause(
          'The nodes have another datacenter name.',
          'Use the one in `nodetool status`, including case.',
          'replication/unknown-datacenter',
        ),
      ),
      tagged(
        'snitch-ignores-name',
        cause(
          'The snitch ignores the configured name. SimpleSnitch always uses `datacenter1`.',
          'Check the snitch in `nodetool describecluster`.',
          'snitch/file-ignored',
        ),
      ),
      tagged(
        'datacenter-not-joined',
        cause('The nodes of the datacenter have not joined yet.', 'Change the keyspace after they have.'),
      ),
    ],
  },
  {
    kind: 'query',
    messages: [
      'passed to SimpleStrategy',
      'SimpleStrategy requires a replication_factor',
      'replication_factor is an option for SimpleStrategy',
      'Unable to find replication strategy class',
      'Missing replication strategy class',
    ],
    meaning: 'The class and the options of the replication do not fit together.',
    causes: [
      cause(
        'The class is misspelled, or has the options of the other strategy.',
        "Write `{'class': 'NetworkTopologyStrategy', 'DATACENTER': 3}`.",
        'replication/statement-refused',
      ),
    ],
  },
  {
    kind: 'query',
    messages: ['Your replication factor * for keyspace * is higher than the number of nodes'],
    meaning: 'The keyspace asks for more replicas than there are nodes, so quorums may fail.',
    causes: [
      cause(
        'The schema was written for a larger cluster, or nodes have not joined yet.',
        'Compare the factor with `nodetool status`.',
        'replication/factor-exceeds-nodes',
      ),
    ],
  },
  {
    kind: 'node',
    messages: ['Column family ID mismatch', 'Table ID mismatch'],
    meaning: 'Two nodes have different ids for a table with one name.',
    causes: [
      cause(
        'Several clients created the table at the same time. `IF NOT EXISTS` does not prevent that.',
        'Change the schema from one client only. Take a snapshot before you restart nodes, because rows under the losing id stay in a directory that is no longer read.',
        'live/schema-disagreement',
      ),
    ],
  },
  {
    kind: 'node',
    messages: [
      "Couldn't find table with id",
      "Couldn't find table for cfId",
      "Couldn't find cfId",
      'UnknownColumnFamilyException',
      'UnknownTableException',
      'Unknown column * during deserialization',
      'Unknown column * in table … during deserialization',
    ],
    meaning: 'The node got data for a table or a column that its schema does not have.',
    causes: [
      cause(
        'The schema has just changed, or was changed by several clients at once.',
        'If the message keeps coming, compare the versions in `nodetool describecluster`.',
        'live/schema-disagreement',
      ),
      cause(
        'The SSTables were restored into a table with another definition.',
        'Create the table from the schema.cql of the snapshot.',
      ),
    ],
  },
  {
    kind: 'client',
    messages: [
      'No schema agreement',
      'schema version mismatch detected',
      'cluster schema versions not consistent',
      'Schema agreement not reached',
      'is reporting a schema disagreement',
    ],
    meaning: 'The nodes did not agree on one schema version in time.',
    causes: [nodesDown, schemasDiffer, mixedVersions],
  },
  {
    kind: 'query',
    messages: [
      'are disabled. Enable in cassandra.yaml to use',
      'is disabled. Enable in cassandra.yaml to use',
      'User-defined functions are disabled in cassandra.yaml',
    ],
    meaning: 'The statement uses a feature that is switched off.',
    causes: [
      {
        ...cause(
          'The feature is off by default.',
          'Enable it in cassandra.yaml on every node, such as `materialized_views_enabled`, and restart them.',
          'cql/feature-switched-off',
        ),
        before: [
          '4.1',
          'Enable it in cassandra.yaml on every node, such as `enable_materialized_views`, and restart them.',
        ],
      },
    ],
  },
  {
    kind: 'query',
    messages: ['read_repair_chance', 'dclocal_read_repair_chance'].map(name => `Unknown property '${name}'`),
    meaning: 'The statement has a table option that Cassandra 4.0 removed.',
    causes: [
      cause(
        'The schema was written for an older version.',
        'Remove both `read_repair_chance` options.',
        'cql/table-option-rejected',
      ),
    ],
  },
  {
    kind: 'query',
    messages: ['Unable to find compaction strategy class'],
    meaning: 'The node has no compaction strategy with this name.',
    causes: [
      cause(
        'The name is misspelled, or belongs to another version. 5.0 removed DateTieredCompactionStrategy.',
        'Use a strategy of this version, such as TimeWindowCompactionStrategy for time series.',
        'migration/refused-after-upgrade',
        'cql/schema-rejected',
      ),
    ],
  },
  {
    kind: 'query',
    messages: [
      'Cannot mix counter and non counter columns',
      'Cannot add a non counter column',
      'Cannot add a counter column',
      'INSERT statements are not allowed on counter tables',
      'Cannot set the value of counter column',
      'Cannot include a counter statement in a logged batch',
      'Counter and non-counter mutations cannot exist in the same batch',
    ],
    meaning: 'The statement treats a counter like an ordinary column.',
    causes: [
      {
        ...cause(
          'Counters need their own table and batch, and can only be increased or decreased.',
          'Use `UPDATE … SET c = c + 1`, alone or in a `COUNTER BATCH`.',
          'cql/schema-rejected',
          'cql/query-rejected',
        ),
        queryErrors: ['counter-', 'batch-counters', 'batch-non-counters'],
      },
    ],
  },
  {
    kind: 'query',
    messages: [
      'Non-frozen collections are not allowed inside collections',
      'Non-frozen UDTs are not allowed inside collections',
      'Non-frozen User-Defined types are not supported',
      'Invalid non-frozen * type … for PRIMARY KEY',
      'A user type cannot contain non-frozen UDTs',
    ],
    meaning: 'A nested type, or one in the primary key, must be frozen.',
    causes: [cause('The type lacks `frozen`.', 'Write it as `frozen<…>`.', 'cql/schema-rejected')],
  },
  {
    kind: 'query',
    messages: [
      'Altering column types is no longer supported',
      'Altering of types is not allowed',
      'Cannot re-add previously dropped column',
      'Cannot drop PRIMARY KEY',
      'Cannot rename non PRIMARY KEY',
    ],
    meaning: 'Cassandra cannot make this change to an existing table.',
    causes: [
      cause(
        'The type of a column and the primary key are fixed, and only key columns can be renamed.',
        'Add a column with a new name, or a new table, and copy the data.',
        'cql/schema-rejected',
      ),
    ],
  },
  {
    kind: 'query',
    messages: [
      'Only clustering key columns can be defined in CLUSTERING ORDER',
      'Missing CLUSTERING ORDER for column',
      'Clustering key columns must exactly match columns in CLUSTERING ORDER BY',
      'The order of columns in the CLUSTERING ORDER directive must',
    ],
    meaning: '`CLUSTERING ORDER BY` does not match the primary key.',
    causes: [
      cause(
        'It names other columns than the clustering columns, or has another order.',
        'List exactly those, without the partition key.',
        'cql/invalid-primary-key',
      ),
    ],
  },
]
