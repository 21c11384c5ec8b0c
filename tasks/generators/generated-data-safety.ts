/** The section of docs/changes.md about the data-safety check of plans. */

export const dataSafetySection: string = `### Data safety

A plan follows which replicas have the data of each keyspace, through every step and its undo. Before a repair, a write
counts as being on only as many replicas as its consistency level requires.

| A step fails if | Example |
|---|---|
| No replica with the existing data remains | Removing the only datacenter of a keyspace |
| Every replica that acknowledged a write may be gone | Lowering the RF from 3 to 1 without a repair |
| Empty replicas alone can answer a read or a login | Raising the RF while clients read at LOCAL_ONE |
| A read that was certain to see a write can now miss it | Lowering the RF from 5 to 3 without a repair |
| A rebuild has no source, or replicas are empty at the end | Rebuilding from a datacenter that lacks the keyspace |

The consistency levels are those that \`resilience\` shows, and otherwise LOCAL_QUORUM. Logins count as reads of
\`system_auth\`. Writes made during a plan are assumed to reach every replica. After a node has died, stale reads cannot
be avoided until the repair, so the check only requires that the plan has one.

Plans add the steps that this check needs, such as a higher read level. If dead nodes had the only replica of some
data, a plan stops unless you pass \`--accept-data-loss\`.

When you add a datacenter, a keyspace that is in only some datacenters is left out, unless you list it in \`--keyspace\`.
A plan adds the next migration, and never edits one that has run.

### Disk space

If nodes join or leave, or a keyspace gets more replicas, plans and \`diff\` forecast the load of the fullest node in each
datacenter. [\`change/disk-overfilled\`](rules/change.md#changedisk-overfilled) has the inputs and thresholds. Without
tokens, the forecast spreads the data evenly. Snapshots and the commit log are not counted.

### Tunnels for new hosts

In a WireGuard mesh, a plan that adds a host writes its tunnel files, generates its key, and reloads the peers with
their routes.`
