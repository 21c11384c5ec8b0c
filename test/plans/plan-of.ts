/** Plans for the sample of two datacenters, as tests ask for them. */

import { readdirSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { allProcedures } from '../../server/src/core/plans/all-procedures.ts'
import type { PlanRequest, Situation } from '../../server/src/core/plans/procedure.ts'
import { type Plan, planOf } from '../../server/src/core/plans/write-plan.ts'
import type { SourceFile } from '../../server/src/core/source/source-file.ts'
import { createWorkspace } from '../../server/src/core/workspace/workspace.ts'
import { unwrap } from '../unwrap.ts'

export function filesOfSample(sample: string): readonly SourceFile[] {
  const root = join(import.meta.dirname, '../../samples', sample)
  return readdirSync(root, { withFileTypes: true, recursive: true })
    .filter(entry => entry.isFile() && entry.name !== 'expected.txt')
    .map(entry => join(entry.parentPath, entry.name))
    .map(path => ({ path: relative(root, path).replaceAll('\\', '/'), text: readFileSync(path, 'utf8') }))
}

export function situationOf(files: readonly SourceFile[]): Situation {
  const workspace = createWorkspace({ today: '2026-06-01' })
  workspace.apply({ set: files })
  const snapshot = workspace.snapshot()
  return { snapshot, cluster: snapshot.clusters[0]! }
}

/** The sample, with words of its files replaced: of all cassandra.yaml, and the release that foretell.yaml states. */
export const twoDatacenters = (release = '5.0', replaced: readonly (readonly [string, string])[] = []) =>
  situationOf(
    filesOfSample('two-datacenters').map(({ path, text }) => ({
      path,
      text: path.endsWith('cassandra.yaml')
        ? replaced.reduce((so, [from, to]) => so.replace(from, to), text)
        : text.replace('cassandra: "5.0"', `cassandra: "${release}"`),
    })),
  )

export function ask(name: string, request: Partial<PlanRequest>, start: Situation): ReturnType<typeof planOf> {
  const kind = allProcedures.find(each => each.name === name)
  if (!kind) throw new Error(`no procedure ${name}`)
  return planOf(kind, { hosts: [], ...request }, start)
}

/** A plan, or an error with the reason why there is none. */
export function planFor(name: string, request: Partial<PlanRequest>, start: Situation): Plan {
  return unwrap(ask(name, request, start))
}
