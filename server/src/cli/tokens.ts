/** `foretell tokens`: plans a ring. */

import { jsonForPrograms } from '../core/format/names-as-data.ts'
import { formatPercent } from '../core/format/percent.ts'
import { type TokenPlan, tokenPlan } from '../core/reports/token-plan.ts'
import { parseArguments } from './arguments.ts'
import type { Host } from './host.ts'
import { labelled, paintFor } from './paint.ts'

export async function tokens(argv: readonly string[], host: Host): Promise<number> {
  const { values } = parseArguments('tokens', argv)
  const { nodes, factor, racks = Math.min(factor, nodes), seed, format } = values
  const plan = tokenPlan({ nodes, factor, racks, numTokens: values['num-tokens'], seed, datacenter: values.dc })
  host.write(format === 'json' ? `${jsonForPrograms(plan)}\n` : pretty(plan, host))
  return 0
}

function pretty(plan: TokenPlan, host: Host): string {
  const { colours, columns: width } = host.terminal
  const paint = paintFor(colours)
  const lines: string[] = []
  for (const { node, rack, tokens, share, refused } of plan.nodes) {
    const held = share === null ? '' : `  holds ${formatPercent(share)} of the ring`
    lines.push(`${paint.bold(node)} ${paint.faint(`${plan.datacenter}/${rack}`)}${held}`)
    if (refused === undefined) lines.push(...labelled('', tokens.join(', '), { width, labels: 0, paint: paint.faint }))
    else lines.push(...labelled('refused', refused, { width, labels: 9, paint: paint.red }))
  }
  const { busiest, idlest } = plan
  if (busiest !== null && idlest !== null)
    lines.push('', `The busiest node holds ${busiest.toFixed(2)} of the mean, the idlest ${idlest.toFixed(2)}.`)
  return `${lines.join('\n')}\n`
}
