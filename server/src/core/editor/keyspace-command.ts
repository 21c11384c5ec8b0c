/** The commands behind the lenses and the hover links of a keyspace. */

import type { Keyspace } from '../model/cluster/cluster.ts'
import type { EditorCommand } from './editor-types.ts'

export function createKeyspaceCommand(action: 'simulate' | 'showKeyspace', { name, cluster }: Keyspace): EditorCommand {
  return { name: `foretell.${action}`, arguments: [{ keyspace: name, cluster: cluster?.name }] }
}
