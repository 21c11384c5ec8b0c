/** The MTU to advise for an interface whose network is not stated in foretell.yaml. */

import { memoize } from '../../cache/memoize.ts'
import { code } from '../../format/message-template.ts'
import type { Mesh, MeshInterface } from '../../model/mesh/mesh.ts'
import { findExplicitMtu, type MtuBudget } from '../../model/mesh/mesh-mtu.ts'
import { findMostFrequent } from '../shared/neighbor-values.ts'
import { getWireGuardTerms } from '../wireguard-terms.ts'

/** The low end of the usual range. Unlike 1420, it also fits a network card with an MTU of 1460, as in Google Cloud. */
const usualMtu = 1380

/** A smaller MTU turns IPv6 off, and a larger one fits no path over the internet. */
const [minCopiedMtu, maxCopiedMtu] = [1280, 1440]

const findCommonMtu = memoize(({ interfaces }: Mesh): number | undefined => {
  const mtus = interfaces.flatMap(iface => findExplicitMtu(iface) ?? [])
  const common = findMostFrequent(mtus.filter(mtu => mtu >= minCopiedMtu && mtu <= maxCopiedMtu).map(String))
  return common === undefined ? undefined : Number(common)
})

export interface MtuAdvice {
  readonly mtu: number
  readonly help: string
  readonly premise?: string
}

/** Prefers the MTU of the other hosts, because someone may have measured it. */
export function adviseOnUnmeasuredMtu(mesh: Mesh, { file }: MeshInterface, budget: MtuBudget): MtuAdvice {
  const common = findCommonMtu(mesh)
  const mtu = common !== undefined && common <= budget.maxMtu ? common : usualMtu
  const pathMtu = mtu + budget.underlayMtu - budget.maxMtu
  return {
    mtu,
    help: `Set ${code(getWireGuardTerms(file).assign('MTU', mtu))}, or less if \`tracepath\` shows a path MTU below ${pathMtu}`,
    premise: `the path MTU is at least ${pathMtu}`,
  }
}
