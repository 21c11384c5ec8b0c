/** What the page of benchmarks has a row for; its test asks for each. Ratios are what is written in front over the peer. */

export const page = 'docs/benchmarks.md'
export const sizes = [12, 100, 1000, 5000, 10_000]

export const rows = {
  change: ['Editing a setting, until its diagnostics', 'yaml-language-server'],
  changeAmongMany: ['Editing a setting with 1,000 nodes loaded', 'yaml-language-server with one file'],
  hover: ['Hover', 'yaml-language-server'],
  completion: ['Completion', 'yaml-language-server'],
  coldStart: ['Cold start on 1,000 nodes with full-size files (CPU time)', 'parsing the files with `yaml`'],
  diff: ['`foretell diff` of one edit in 1,000 nodes (CPU time)', 'two runs of `foretell check`'],
  placement: ['Replica placement for 1,000 nodes × 16 tokens', "Cassandra's implementation"],
}

export const growth = {
  first: 'First pass, CPU ms',
  setting: 'Keystroke in cassandra.yaml, ms',
  rackdc: 'Keystroke in cassandra-rackdc.properties, ms',
  wireguard: 'Keystroke in a WireGuard file, ms',
  keyspace: 'Keystroke in a CQL schema, ms',
  declared: 'Keystroke in foretell.yaml, ms',
  later: 'Full pass after a keystroke, CPU ms',
  memory: 'Memory after the first pass, MB',
}

export const middle = values => [...values].sort((a, b) => a - b)[values.length >> 1]

/** Median, least and most of the ratios of all rounds. */
export function ratioOf(pairs) {
  const ratios = pairs.map(([own, other]) => own / other).sort((a, b) => a - b)
  return { ratio: middle(ratios), least: ratios[0], most: ratios.at(-1), own: middle(pairs.map(([own]) => own)) }
}

/** Of the power of the number of nodes that a cost grows with, from 100 on: below that a start is most of it. */
export function exponentOf(costs) {
  const points = sizes.flatMap((nodes, i) => (nodes < 100 ? [] : [[Math.log(nodes), Math.log(costs[i])]]))
  const mean = axis => points.reduce((sum, point) => sum + point[axis], 0) / points.length
  const [x, y] = [mean(0), mean(1)]
  const slope = points.reduce((sum, point) => sum + (point[0] - x) * (point[1] - y), 0)
  return slope / points.reduce((sum, point) => sum + (point[0] - x) ** 2, 0)
}

export const shown = value => (value >= 100 ? value.toFixed(0) : value.toPrecision(2))

export function ratioRows(found) {
  return Object.entries(rows).flatMap(([name, [what, peer]]) => {
    const one = found[name]
    return one
      ? `| ${what} | ${peer} | ${one.ratio.toPrecision(one.ratio < 1 ? 2 : 3)} | ${shown(one.least)} to ${shown(one.most)} |`
      : []
  })
}
