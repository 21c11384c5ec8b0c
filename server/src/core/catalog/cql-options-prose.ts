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
    'Sets the replication strategy and factors. They decide how many replicas each row has, and on which nodes.',
  durable_writes:
    'Controls whether writes go through the commit log. ' +
    'With `false`, a node that crashes loses the writes that it has not flushed yet.',
  additional_write_policy:
    'Controls when a coordinator sends a write to an extra replica, if the first replicas are slow to respond.',
  allow_auto_snapshot: 'Controls whether a snapshot is taken when this table is dropped or truncated.',
  bloom_filter_fp_chance:
    'Sets the false positive rate of the Bloom filter. ' +
    'A false positive makes a read search an SSTable that does not have the key. ' +
    'Lower values use more memory.',
  caching: 'Controls whether this table uses the key cache, and how many rows per partition it keeps in the row cache.',
  cdc: 'Controls whether changes to this table are kept in the commit log for change data capture (CDC) consumers.',
  comment: 'Describes the table in free text.',
  compaction:
    'Selects the compaction strategy, which merges the SSTables of this table and removes deleted or overwritten data.',
  compression: 'Controls how the SSTables of this table are compressed.',
  crc_check_chance:
    'Sets the probability that a read verifies the checksum of a block. With 1, every block is verified.',
  default_time_to_live:
    'Sets the default TTL, in seconds, for writes that do not set their own. With 0, the data never expires.',
  gc_grace_seconds:
    'Sets how long tombstones are kept, in seconds. ' +
    'A replica that missed a deletion must be repaired within this time, or the deleted data can come back.',
  incremental_backups: 'Controls whether each flushed SSTable of this table is hard-linked into its backups directory.',
  max_index_interval:
    'Sets the largest gap between partition keys in the index summary. Cassandra uses this gap when memory is low.',
  memtable: 'Selects one of the memtable configurations in cassandra.yaml for this table.',
  memtable_flush_period_in_ms:
    'Sets how often, in milliseconds, the memtable is flushed even if it is not full. ' +
    'Use 0 to disable periodic flushes.',
  min_index_interval:
    'Sets the smallest gap between partition keys in the index summary. Cassandra keeps this summary in memory.',
  read_repair:
    'Controls whether a read repairs inconsistent replicas. ' +
    '`BLOCKING` repairs them before the client gets its result, so a later quorum read never returns older data. ' +
    '`NONE` does not repair them.',
  speculative_retry:
    'Controls when a coordinator sends a read to an extra replica, if the first replicas are slow to respond.',
}

export function findCqlOptionDescription(name: string): string | undefined {
  return Object.hasOwn(descriptions, name) ? descriptions[name] : undefined
}
