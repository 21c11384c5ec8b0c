/** Test helpers that load the samples and generate plans for them. */

import { readdirSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { err, type Result } from '../../../server/src/core/control-flow/result.ts'
import { allProcedures } from '../../../server/src/core/plans/all-procedures.ts'
import { generatePlan, type Plan } from '../../../server/src/core/plans/generate-plan.ts'
import { describePlanError } from '../../../server/src/core/plans/plan-error.ts'
import type { PlanClusterState, PlanRequest } from '../../../server/src/core/plans/procedure.ts'
import type { SourceFile } from '../../../server/src/core/source/source-file.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import { unwrap } from '../../support/unwrap.ts'

export function readSampleFiles(sample: string): readonly SourceFile[] {
  const root = join(import.meta.dirname, '../../../samples', sample)
  return readdirSync(root, { withFileTypes: true, recursive: true })
    .filter(entry => entry.isFile() && entry.name !== 'expected.txt')
    .map(entry => join(entry.parentPath, entry.name))
    .map(path => ({ path: relative(root, path).replaceAll('\\', '/'), text: readFileSync(path, 'utf8') }))
}

export function createClusterState(files: readonly SourceFile[]): PlanClusterState {
  const workspace = createWorkspace({ today: '2026-06-01' })
  workspace.apply({ set: files })
  const snapshot = workspace.snapshot()
  return { snapshot, cluster: snapshot.clusters[0]! }
}

/**
 * Loads the two-datacenter sample, with text replacements in every cassandra.yaml and the given version in
 * foretell.yaml.
 */
export const loadTwoDatacenters = (version = '5.0', replacements: readonly (readonly [string, string])[] = []) =>
  createClusterState(
    readSampleFiles('two-datacenters').map(({ path, text }) => ({
      path,
      text: path.endsWith('cassandra.yaml')
        ? replacements.reduce((result, [from, to]) => result.replace(from, to), text)
        : text.replace('cassandra: "5.0"', `cassandra: "${version}"`),
    })),
  )

export function requestPlan(name: string, request: Partial<PlanRequest>, start: PlanClusterState): Result<Plan> {
  const procedure = allProcedures.find(candidate => candidate.name === name)
  if (!procedure) throw new Error(`no procedure ${name}`)
  const result = generatePlan(procedure, { hosts: [], ...request }, start)
  return result.ok ? result : err(describePlanError(result.error, 'flags'))
}

/** Generates a plan, or throws an error with the reason why the request was rejected. */
export function requirePlan(name: string, request: Partial<PlanRequest>, start: PlanClusterState): Plan {
  return unwrap(requestPlan(name, request, start))
}
