/** The section of docs/changes.md about the data-safety check of plans. */

export const dataSafetySection: string = `### Data safety

A plan follows which replicas have the data of each keyspace, from the replication in each step's files and the
repairs, rebuilds and node changes that it prints. Before a repair, a write counts as being on only as many replicas as
its consistency level requires. The check also follows each undo and a second attempt. JSON has its results in
\`after.dataRisks\`.

| A step fails if | Example |
|---|---|
| No replica with the existing data remains | Removing the only datacenter of a keyspace |
| Every replica that acknowledged a write may be gone | Lowering the RF from 3 to 1 without a repair |
| Empty replicas alone can answer a read or a login | Raising the RF while clients read at LOCAL_ONE |
| A read that was certain to see a write can now miss it | Lowering the RF from 5 to 3 without a repair |
| A rebuild has no source, or replicas are empty at the end | Rebuilding from a datacenter that lacks the keyspace |

The consistency levels come from \`workloads\` in foretell.yaml, and are otherwise LOCAL_QUORUM. Logins count as reads of
\`system_auth\`. Writes made during a plan are assumed to reach every replica. After a node has died, stale reads cannot
be avoided until the repair, so the check only requires that the plan has one.

The procedures add what they need to pass the check:

| Situation | What the plan does |
|---|---|
| Clients read at a level that empty replicas could meet | It adds steps that change the level and restore it. Logins cannot change theirs, so it asks you to pause them |
| A keyspace exists only in the datacenter to remove | It copies the keyspace to the datacenter that takes over the clients |
| A keyspace uses SimpleStrategy when you add a datacenter | It moves the keyspace to NetworkTopologyStrategy first |
| A keyspace is in only some datacenters when you add one | It leaves the keyspace out, unless you list it in \`--keyspace\` |
| Dead nodes had the only replica of some data | It stops with an error. With \`--accept-data-loss\`, it prints the steps and reports the loss |

A plan never edits a CQL script, because the script has already run. It adds the next migration in your naming scheme:
\`V8__alter_replication.cql\` after \`V7__orders.cql\`, or \`schema_001_alter_replication.cql\` next to \`schema.cql\`.

### Disk space

If nodes join or leave, or a keyspace gets more replicas, plans and \`diff\` forecast the load of the fullest node in each
datacenter, including new and empty nodes. Remedies use the same forecast, and add space first where the data does not fit.
[\`change/disk-overfilled\`](rules/change.md#changedisk-overfilled) has the inputs and thresholds. A step gets a ✗ if the data
cannot fit, and a ? for that rule's other findings or a scale-down that cass-operator would refuse. It gets a ☐ without the
inputs, or if the data may fill over 50 %, which can be too much for size-tiered compaction.

Without tokens, the forecast spreads the data evenly, over each rack if there
are as many racks as replicas. Snapshots and the commit log are not counted.

### Tunnels for new hosts

In a WireGuard mesh, a plan that adds a host also writes its tunnel file and its [Peer] sections. Its commands generate the key
on the new host, reload each peer without dropping a tunnel, and enable the tunnel at boot. A reload adds no routes, so the plan
also prints an \`ip route replace\` for each peer that needs one.

Stopping a node while it joins can make writes fail for minutes, and the node may still join before it exits. Retry and Undo
say which writes are at risk, and how to check that the node has not joined before you empty its directories.`
