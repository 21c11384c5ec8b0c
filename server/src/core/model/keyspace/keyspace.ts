/** The keyspace and table types, which are declared with the cluster that they refer to. */
export type { Keyspace, RunStatement, Table } from '../cluster/cluster.ts'
