/** The faults as programs get them, in the JSON of `simulate` and `resilience`. */

import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import type { Fault } from '../../model/fault.ts'
import type { StandaloneMesh } from '../../model/mesh/standalone-meshes.ts'
import { type ClusterFault, listMeshFaults } from '../../simulation/verdict/cluster-faults.ts'
import { describeFaults, describeMeshFaults, locateFault } from '../../simulation/wording/fault-messages.ts'
import { toOneBasedRange } from '../../source/one-based-range.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'

export interface ReportedFault {
  /** The nodes and gateways whose restart puts it into effect. Empty for a client, a keyspace or a mesh alone. */
  readonly nodes: readonly string[]
  readonly rule: string
  readonly file: string
  /** One-based. */
  readonly line: number
  readonly says: string
}

export interface FaultsField {
  /** Set if `check` reports faults that concern this answer. Its results do not count them. */
  readonly faults?: readonly ReportedFault[]
}

export const reportClusterFaults = (faults: readonly ClusterFault[]): FaultsField =>
  reportFaults(faults, alike => ({
    nodes: unique(alike.flatMap(({ hosts }) => hosts)),
    says: describeFaults(alike)[0]!.says,
  }))

export const reportMeshFaults = (mesh: StandaloneMesh, { faults }: Snapshot): FaultsField =>
  reportFaults(listMeshFaults(mesh, faults.standing), alike => ({ nodes: [], says: describeMeshFaults(alike) }))

/** Gives one entry for each line, however many nodes are rendered from it. */
function reportFaults<F extends Fault>(
  faults: readonly F[],
  describe: (alike: readonly F[]) => Pick<ReportedFault, 'nodes' | 'says'>,
): FaultsField {
  const entries = [...groupBy(faults, fault => `${fault.rule} ${locateFault(fault)}`).values()].map(alike => {
    const [{ rule, span }, { nodes, says }] = [alike[0]!, describe(alike)]
    return { nodes, rule, file: span.file.path, line: toOneBasedRange(span).start.line, says }
  })
  return entries.length > 0 ? { faults: entries } : {}
}
