/** The brute-force model turns random failures into the messages of drivers, and `explain` must name the failure. */
import { expect, test } from 'vitest'
import type { ClusterSpec, Level, NodeSpec } from '../../model-check/cluster-spec.ts'
import { computeRanges } from '../../model-check/model-replicas.ts'
import { createRequestContext, listRequirements } from '../../model-check/model-requests.ts'
import { generateDeployment, renderDeployment } from '../../model-check/random-deployment.ts'
import { formatStatus } from '../../support/saved-outputs.ts'
import { shareOfRuns } from '../../support/test-size.ts'
import { explain, formatUnavailable, listCauses } from './explain.ts'

const levels: readonly Level[] = ['ONE', 'LOCAL_ONE', 'LOCAL_QUORUM', 'QUORUM', 'EACH_QUORUM', 'ALL', 'SERIAL']

const driverMessages: readonly (typeof formatUnavailable)[] = [
  formatUnavailable,
  (level, required, alive) =>
    `cassandra.Unavailable: Error from server: code=1000 [Unavailable exception] message="Cannot achieve consistency level ${level}" info={'consistency': '${level}', 'required_replicas': ${required}, 'alive_replicas': ${alive}}`,
  level => `Cannot achieve consistency level ${level}`,
]

/** Lists the errors that coordinators return for keyspace shop. */
function listErrors(cluster: ClusterSpec, down: readonly NodeSpec[]) {
  const shop = cluster.keyspaces[0]!
  const up = cluster.nodes.filter(node => !down.includes(node))
  return [...new Set(up.map(({ datacenter }) => datacenter))].flatMap(clientDatacenter =>
    levels.flatMap(level => {
      const context = createRequestContext(cluster, shop, { operation: 'read', level, clientDatacenter })
      return computeRanges(cluster, shop).flatMap(({ replicas }) =>
        listRequirements(context, level === 'SERIAL' ? 'QUORUM' : level).flatMap(({ datacenter, needed }) => {
          const counted = up.filter(node => node.datacenter === (datacenter ?? node.datacenter))
          const alive = replicas.filter(replica => counted.some(({ name }) => name === replica.node.name)).length
          // Since 4.0, an error at EACH_QUORUM reports no replica as alive.
          return alive < needed ? { level, needed, alive: level === 'EACH_QUORUM' ? 0 : alive } : []
        }),
      )
    }),
  )
}

const seeds = Array.from({ length: shareOfRuns(90) }, (_, index) => Number(process.env.SEED ?? 1) * 1000 + index)

test.each(seeds)('explain names the failure of seed %i', async seed => {
  const { cluster: generated, random } = generateDeployment(seed)
  const cluster = { ...generated, workloads: [] }
  const { nodes } = cluster
  const { datacenter } = random.oneOf(nodes)
  const local = nodes.filter(node => node.datacenter === datacenter)
  const isDatacenter = local.length < nodes.length && random.isTrue(0.4)
  const down = isDatacenter ? local : local.slice(0, random.between(1, 2))
  const { level, needed, alive } = random.oneOf(listErrors(cluster, down))
  const format = random.oneOf(driverMessages)
  const message = format(level, needed, alive)
  const files = Object.fromEntries(renderDeployment(cluster, []).map(({ path, text }) => [path, text]))
  const status = formatStatus(
    nodes.map((node, index) => ({
      ...node,
      state: down.includes(node) ? 'DN' : 'UN',
      hostId: `00000000-0000-4000-8000-${String(index).padStart(12, '0')}`,
    })),
  )
  const aboutShop = (answer: string): string =>
    answer
      .split('\n')
      .filter(line => line.startsWith(`${level} on keyspace`) && line.includes('shop'))
      .join('\n')

  const saved = await explain(message, { ...files, 'status.txt': status })
  expect(aboutShop(saved), saved).toContain(`needs ${needed} of`)
  for (const name of isDatacenter ? [`datacenter ${datacenter}`] : down.map(({ name }) => name))
    expect(aboutShop(saved), saved).toMatch(
      new RegExp(`because [^.]*(?:${name}|rack ${datacenter}/)[^.]* down \\(status\\.txt\\)`),
    )
  expect(listCauses(saved)[0], saved).toMatch(/down|missing nodes/)

  const unsaved = await explain(message, files)
  const [, count] = /with (\d+) nodes? down/.exec(aboutShop(unsaved)) ?? []
  expect(Number(count), unsaved).toBeLessThanOrEqual(down.length)
  if (isDatacenter) expect(aboutShop(unsaved), unsaved).toMatch(new RegExp(`of datacenter [^.]*${datacenter}`))
  for (const answer of [saved, unsaved])
    expect(listCauses(answer).join()).not.toMatch(/no replicas|higher than|SimpleStrategy|system_auth/)
})
