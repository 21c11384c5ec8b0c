/** `foretell tokens`: plans the tokens of a new ring. */

import { stringifyCiSafeJson } from '../../core/format/escape.ts'
import { formatPercent } from '../../core/format/percent.ts'
import { buildTokenPlan, type TokenPlan } from '../../core/reports/ring/token-plan.ts'
import { parseCliArguments } from '../arguments/arguments.ts'
import type { CliHost } from '../host.ts'
import { createPainter, formatLabeledLines } from '../terminal/terminal-text.ts'

export async function runTokensCommand(argv: readonly string[], host: CliHost): Promise<number> {
  const { values } = parseCliArguments('tokens', argv)
  const { nodes, factor: replicationFactor, racks = Math.min(replicationFactor, nodes), seed, format } = values
  const plan = buildTokenPlan({
    nodes,
    replicationFactor,
    racks,
    numTokens: values['num-tokens'],
    seed,
    datacenter: values.dc,
  })
  host.write(format === 'json' ? `${stringifyCiSafeJson(plan)}\n` : printTokenPlan(plan, host))
  return 0
}

function printTokenPlan(plan: TokenPlan, host: CliHost): string {
  const { colors, columns: width } = host.terminal
  const paint = createPainter(colors)
  const lines: string[] = []
  for (const { node, rack, tokens, share, refused: rejection } of plan.nodes) {
    const ownership = share === null ? '' : `  owns ${formatPercent(share)} of the ring`
    lines.push(`${paint.bold(node)} ${paint.faint(`${plan.datacenter}/${rack}`)}${ownership}`)
    if (rejection === undefined)
      lines.push(...formatLabeledLines('', tokens.join(', '), { width, labelWidth: 0, paint: paint.faint }))
    else lines.push(...formatLabeledLines('Will not start', rejection, { width, labelWidth: 16, paint: paint.red }))
  }
  const { busiest, idlest } = plan
  if (busiest !== null && idlest !== null)
    lines.push(
      '',
      `Nodes own between ${idlest.toFixed(2)} and ${busiest.toFixed(2)} times the average share of the ring.`,
    )
  return `${lines.join('\n')}\n`
}
