/** The cassandra.yaml files of `foretell new`, which the loader of each version must accept. */
import { sketchCluster } from '../../../server/src/core/new-cluster/sketch.ts'

/** The designs cover each number of racks, one and several datacenters, and a name that needs quotes. */
const designs = [{ sketch: 'east:3,west:2,north:1' }, { sketch: 'solo:1', cluster: '1.0 Orders' }]

export function listNewClusterFiles(cassandra: string): readonly { readonly name: string; readonly yaml: string }[] {
  return designs.flatMap(design => {
    const files = sketchCluster({ ...design, cassandra })
    if (!files.ok) throw new Error(files.error)
    return files.value
      .filter(({ path }) => path.endsWith('/cassandra.yaml'))
      .map(({ path, text }) => ({ name: `new ${design.sketch} ${path}`, yaml: text }))
  })
}
