/** `foretell init [PATH]`: generates a foretell.yaml from the clusters that were found, for the user to complete. */

import { pluralize } from '../../core/format/text-format.ts'
import { generateInitialForetellYaml } from '../../core/reports/nodes/initial-foretell-yaml.ts'
import { parseCliArguments } from '../arguments/arguments.ts'
import { UsageError } from '../arguments/usage.ts'
import type { CliHost } from '../host.ts'
import { type LoadedWorkspace, loadWorkspace } from '../input/load-workspace.ts'

export async function runInitCommand(argv: readonly string[], host: CliHost): Promise<number> {
  const { values, positionals } = parseCliArguments('init', argv)
  const request = { paths: positionals, cassandra: values.cassandra, config: undefined }
  if (values.write) requireWholeClusters(loadWorkspace(request, { ...host, writeStderr: () => undefined }))

  // The new file will make its folder a workspace.
  const { snapshot } = loadWorkspace({ ...request, isLimited: values.write }, host)
  const text = generateInitialForetellYaml(snapshot)
  if (!values.write) {
    host.write(text)
    return 0
  }
  const directory = positionals[0] ?? ''
  if (host.getFileId(directory, 'foretell.yaml') !== undefined)
    throw new UsageError('foretell.yaml already exists. Run without --write to print the entries that it lacks.')
  const writeError = host.writeFile(directory, 'foretell.yaml', text)
  if (writeError) throw new UsageError(`Cannot write ${writeError.path}: ${writeError.reason}`)
  const counts = `${pluralize(snapshot.nodes.length, 'node')} and ${pluralize(snapshot.keyspaces.length, 'keyspace')}`
  host.write(`Wrote foretell.yaml for ${counts}.\n`)
  return 0
}

/** A foretell.yaml would cut a cluster off from its files above. */
function requireWholeClusters({ snapshot, isRequested, formatPath, folders }: LoadedWorkspace): void {
  const outside = snapshot.inputs.find(({ state, file }) => state === 'used' && !isRequested(file))
  if (!outside) return
  throw new UsageError(
    `This cluster also has files outside the folder, such as ${formatPath(outside.file)}. ` +
      `Run this command in ${formatPath(folders[0]!) || 'the working directory, without a path'}.`,
  )
}
