/**
 * Descriptions of replication strategies, keyspace properties and table options.
 *
 * The wording is original to this project. It is based on the Apache Cassandra documentation (Data definition, Dynamo)
 * and the classes TableParams and KeyspaceParams.
 */

/** Keyed by the name used in CQL, or by class name for a strategy. */
const descriptions: Readonly<Record<string, string>> = {
  NetworkTopologyStrategy:
    'Sets a replication factor for each datacenter. ' +
    'Replicas are placed in different racks if there are enough racks.',
  SimpleStrategy:
    'Places replicas on the next nodes of the token ring, ignoring datacenters and racks. ' +
    'Use it only with a single datacenter or for testing.',
  replication:
    'The replication strategy and replication factors, which decide how many replicas each row has and where.',
  durable_writes:
    'Whether writes go through the commit log. ' +
    'With `false`, a node loses the writes that it has not flushed yet if Cassandra crashes.',
  additional_write_policy:
    'When a coordinator sends a write to an additional replica because other replicas respond slowly.',
  allow_auto_snapshot: 'Whether a snapshot is taken when this table is dropped or truncated.',
  bloom_filter_fp_chance:
    'The false positive rate of the Bloom filter: how often a read searches an SSTable that lacks the key. ' +
    'Lower values use more memory.',
  caching: 'Whether this table uses the key cache, and how many rows per partition it keeps in the row cache.',
  cdc: 'Whether changes to this table are kept in the commit log for change data capture (CDC) consumers.',
  comment: 'A free-text description of the table.',
  compaction:
    'The compaction strategy, which merges the SSTables of this table and removes deleted or overwritten data.',
  compression: 'How the SSTables of this table are compressed.',
  crc_check_chance:
    'The probability that the checksum of a block is verified when it is read. With 1, every block is verified.',
  default_time_to_live:
    'The default TTL, in seconds, for writes that do not set their own. With 0, the data never expires.',
  gc_grace_seconds:
    'How long tombstones are kept, in seconds. ' +
    'A replica that missed a deletion must be repaired within this time, or the deleted data can come back.',
  incremental_backups: 'Whether each flushed SSTable of this table is hard-linked into its backups directory.',
  max_index_interval: 'The largest gap between the partition keys in the index summary, used when memory is short.',
  memtable: 'The memtable configuration from cassandra.yaml that this table uses.',
  memtable_flush_period_in_ms:
    'How often, in milliseconds, the memtable is flushed even if it is not full. 0 disables periodic flushes.',
  min_index_interval: 'The smallest gap between the partition keys in the index summary, which is kept in memory.',
  read_repair:
    'Whether a read repairs the replicas that it finds inconsistent. ' +
    '`BLOCKING` repairs them before it responds, so a later quorum read never returns older data. ' +
    '`NONE` does not repair them.',
  speculative_retry:
    'When a coordinator sends a read to an additional replica because the first replicas respond slowly.',
}

export function findCqlOptionDescription(name: string): string | undefined {
  return Object.hasOwn(descriptions, name) ? descriptions[name] : undefined
}
