/** What the page of benchmarks has a row for; its test asks for each. Ratios are what is written in front over the peer. */

export const page = 'docs/benchmarks.md'
export const mark = '<!-- Written by `UPDATE=1 npm run bench`: no number here is typed. -->'
export const sizes = [12, 100, 1000, 5000, 10_000]

export const rows = {
  initialise: ['Start, to the answer to `initialize`', 'yaml-language-server'],
  open: ['Open one stock cassandra.yaml, to its diagnostics', 'yaml-language-server'],
  change: ['Change a setting of it, to diagnostics', 'yaml-language-server'],
  changeAmongMany: ['The same with 1,000 nodes loaded', 'yaml-language-server with that one file'],
  hover: ['Hover', 'yaml-language-server'],
  completion: ['Completion', 'yaml-language-server'],
  memory: ['Memory with one file', 'yaml-language-server'],
  coldStart: ['Language server on 1,000 nodes, stock files: processor', 'reading them, and `yaml` alone'],
  firstAt5000: ['First pass over 5,000 nodes, stripped files: processor', 'that over 1,000'],
  changeAt5000: ['Change a setting with 5,000 nodes loaded', 'that with 1,000'],
  changeAt10000: ['Change a setting with 10,000 nodes loaded', 'that with 1,000'],
  diff: ['`foretell diff` of one edit in 1,000 nodes: processor', 'two runs of `foretell check`'],
  placement: ['Placing all ranges of 1,000 nodes × 16 tokens', "Cassandra's own Java"],
}

export const growth = {
  first: 'First pass, ms of the processor',
  setting: 'Keystroke in a cassandra.yaml to its findings, ms',
  rackdc: 'The same in a rackdc file',
  wireguard: 'The same in a WireGuard file',
  keyspace: 'The same in a keyspace',
  declared: 'The same in foretell.yaml',
  later: 'The pass over everything that follows a keystroke, ms of the processor',
  memory: 'Memory after the first pass, MB',
}
