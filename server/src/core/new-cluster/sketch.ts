/** A sketch: the files that `foretell new --network none` would write, kept in memory to try a design. */

import { ok, type Result } from '../control-flow/result.ts'
import type { ScenarioRequest } from '../reports/scenarios/select-scenarios.ts'
import type { SourceFile } from '../source/source-file.ts'
import { generateConfiguration } from './configuration.ts'
import { isSystemKeyspaceName, resolveDesign } from './design.ts'

/** The options that select from a real cluster name the parts of a sketch, and `replication` goes into its schema. */
export interface SketchRequest extends Pick<ScenarioRequest, 'cluster' | 'keyspace' | 'replication'> {
  /** The number of nodes in each datacenter: `east:3,west:3`. */
  readonly sketch: string
  readonly cassandra?: string | undefined
}

/** The options for simulating a sketch. Its schema already has the replication, and all its nodes start up. */
export const sketchScenario = { replication: undefined, allUp: true } as const satisfies ScenarioRequest

export function sketchCluster(request: SketchRequest): Result<readonly SourceFile[]> {
  const { sketch, cassandra, cluster = 'sketch', replication } = request
  const keyspace = [request.keyspace ?? []].flat().find(name => !isSystemKeyspaceName(name))
  const design = resolveDesign({ datacenters: sketch, network: 'none', cassandra, cluster, keyspace, replication })
  return design.ok ? ok(generateConfiguration(design.value).map(file => ({ ...file, isSketch: true }))) : design
}
