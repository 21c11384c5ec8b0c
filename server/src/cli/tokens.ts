/** `foretell tokens`: plans a ring. */

import { jsonForPrograms } from '../core/format/names-as-data.ts'
import { formatPercent } from '../core/format/percent.ts'
import { type TokenPlan, tokenPlan } from '../core/reports/token-plan.ts'
import { oneOf, readArguments, wholeOption } from './arguments.ts'
import type { Host } from './host.ts'
import { labelled, paintFor } from './paint.ts'
import { UsageError } from './usage.ts'

export async function tokens(words: readonly string[], host: Host): Promise<number> {
  const { values, positionals } = readArguments(words, {
    nodes: { type: 'string' },
    racks: { type: 'string' },
    'num-tokens': { type: 'string' },
    factor: { type: 'string' },
    dc: { type: 'string' },
    seed: { type: 'string' },
    format: { type: 'string' },
  })
  if (positionals.length > 0) throw new UsageError('tokens takes no path: it plans a new ring')
  const format = oneOf('--format', values.format, ['pretty', 'json'], 'pretty')
  if (values.nodes === undefined) throw new UsageError('tokens needs --nodes N')
  const nodes = wholeOption('--nodes', values.nodes, { otherwise: 3, least: 1, most: 1000 })
  const factor = wholeOption('--factor', values.factor, { otherwise: 3, least: 1, most: 100 })
  const plan = tokenPlan({
    nodes,
    factor,
    racks: wholeOption('--racks', values.racks, { otherwise: Math.min(factor, nodes), least: 1, most: 1000 }),
    numTokens: wholeOption('--num-tokens', values['num-tokens'], { otherwise: 16, least: 1, most: 1536 }),
    seed: wholeOption('--seed', values.seed, { otherwise: 1, least: 0, most: Number.MAX_SAFE_INTEGER }),
    datacenter: values.dc ?? 'dc1',
  })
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
