/** `foretell init [PATH]`: a foretell.yaml from what was recognised, to be completed by hand. */
import { initialForetellYaml } from '../core/help/initial-foretell-yaml.ts'
import { parseArguments } from './arguments.ts'
import type { Host } from './host.ts'
import { loadWorkspace } from './load-workspace.ts'
import { UsageError } from './usage.ts'

export async function init(argv: readonly string[], host: Host): Promise<number> {
  const { values, positionals } = parseArguments('init', argv)
  const { snapshot } = loadWorkspace({ paths: positionals, cassandra: values.cassandra, config: undefined }, host)
  const text = initialForetellYaml(snapshot)
  if (!values.write) {
    host.write(text)
    return 0
  }
  const folder = positionals[0] ?? ''
  if (host.readFile(folder, 'foretell.yaml').ok) throw new UsageError('there is a foretell.yaml already')
  const failed = host.writeFile(folder, 'foretell.yaml', text)
  if (failed) throw new UsageError(`${failed.path}: ${failed.why}`)
  host.write(`foretell.yaml is written: ${snapshot.nodes.length} nodes, ${snapshot.keyspaces.length} keyspaces.\n`)
  return 0
}
