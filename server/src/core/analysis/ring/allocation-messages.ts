/** Cassandra's exact error messages for a failed token allocation, from TokenAllocation and BootStrapper. */

export function formatTokenTakenError(token: bigint, node: string): string {
  return `Allocated token ${token} already assigned to node ${node}. Is another node also allocating tokens?`
}

export function formatTooFewRacksError(rackCount: number, datacenter: string, rf: number): string {
  const subject = `the number of racks ${rackCount} in datacenter ${datacenter}`
  return `Token allocation failed: ${subject} is lower than its replication factor ${rf}.`
}
