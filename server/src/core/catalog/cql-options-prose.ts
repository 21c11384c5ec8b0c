/**
 * Descriptions of replication strategies, keyspace properties and table options.
 *
 * The wording is original to this project. It is based on the Apache Cassandra documentation (Data definition, Dynamo)
 * and the classes TableParams and KeyspaceParams.
 */

/** Keyed by the name used in CQL, or by class name for a strategy. */
const descriptions: Readonly<Record<string, string>> = {
  NetworkTopologyStrategy:
    'A number of copies for each datacenter, on nodes of different racks where there are enough racks.',
  SimpleStrategy:
    'Copies on the next nodes of the ring, whatever datacenter and rack they are in: for one datacenter, or for trying things out.',
  replication: 'How many copies of each row the cluster keeps, and where.',
  durable_writes:
    'false: writes go past the commit log, and what is not yet on disk is lost when Cassandra stops at once.',
  additional_write_policy: 'When a write is sent to one more replica because others are slow to answer.',
  allow_auto_snapshot: 'Whether DROP and TRUNCATE of this table leave a snapshot behind.',
  bloom_filter_fp_chance:
    'How often a file is searched in vain for a key that it does not have. Smaller takes more memory.',
  caching: 'Whether positions of keys, and how many rows of each partition, are kept in memory.',
  cdc: 'Whether changes are kept in the commit log for programs that read them from there.',
  comment: 'A note for people.',
  compaction: 'How files of the table are merged into fewer ones, which takes away what was deleted or replaced.',
  compression: 'How blocks of the files on disk are packed.',
  crc_check_chance: 'Of how many blocks that are read the checksum is tested: 1 is every one.',
  default_time_to_live: 'Seconds after which a row expires, unless the write says otherwise. 0: never.',
  gc_grace_seconds:
    'How long the mark of a deletion is kept. A replica that missed the deletion has to be repaired within this time, else the data may come back.',
  incremental_backups: 'Whether each new file of the table is linked into its folder of backups.',
  max_index_interval: 'The greatest distance between keys whose places are held in memory, when memory is short.',
  memtable: 'Which of the memtables that cassandra.yaml configures holds what is written until it goes to disk.',
  memtable_flush_period_in_ms:
    'Milliseconds after which what is in memory is written to disk in any case. 0: no such limit.',
  min_index_interval: 'The smallest distance between keys whose places are held in memory.',
  read_repair:
    'blocking: replicas that differ are mended before the client gets its answer, so that it never reads backwards. none: they are not.',
  speculative_retry: 'When a read is sent to one more replica because the first ones are slow to answer.',
}

export function findCqlOptionDescription(name: string): string | undefined {
  return Object.hasOwn(descriptions, name) ? descriptions[name] : undefined
}
