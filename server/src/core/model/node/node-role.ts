/** Classifies a cassandra.yaml as the file of an actual node, or as a template, fragment or other kind of file. */

/**
 * The role of a configuration. Only `node` is counted as a node.
 * - `template`: represents an unknown number of nodes.
 * - `alternative`: a variant next to the file that is used.
 * - `fragment`: a part of another file.
 * - `base`: the file that the files of the nodes below it were derived from.
 * - `shipped`: one of a collection of default files, as Cassandra versions ship them.
 * - `image`: a file that a container image starts with as it is.
 * - `test`: a test resource.
 */
export type NodeConfigRole = 'node' | 'template' | 'alternative' | 'fragment' | 'base' | 'shipped' | 'image' | 'test'

/**
 * Checks whether a path is a test resource. Only folders below `configFolder`, the folder of the governing
 * foretell.yaml, are considered, because a foretell.yaml among tests is deliberate.
 */
export function isTestResource(path: string, configFolder: string): boolean {
  // Every pass asks this for every file, and few paths have any of the words that `isTestFolder` needs.
  if (!/src|test|fixtures/.test(path)) return false
  const folders = (configFolder === '' ? path : path.slice(configFolder.length + 1)).split('/').slice(0, -1)
  return folders.some((name, i) => isTestFolder(name, folders[i + 1]))
}

/** Checks for a unit test folder. Its files form no cluster, and no two of them belong together. */
function isTestFolder(name: string, child = ''): boolean {
  if (name === 'src') return /^(?:it|test\w*|\w+Tests?)$/.test(child)
  if (/^tests?$/.test(name)) return child === 'resources'
  return /^(?:test-?data|(?:test-?)?fixtures|__fixtures__)$/.test(name)
}

/** Describes for the user why a file is not a node of its own. */
export function describeNonNodeRole(role: Exclude<NodeConfigRole, 'node' | 'template'>): string {
  switch (role) {
    case 'alternative':
      return 'is an alternative to the cassandra.yaml in the same folder'
    case 'fragment':
      return 'has too few settings for a node, so it is treated as part of another file'
    case 'base':
      return 'is the base for the node files in its subfolders'
    case 'shipped':
      return 'is one of several default files from Cassandra distributions'
    case 'image':
      return 'goes into a container image, which can start any number of nodes'
    case 'test':
      return 'is a test resource'
  }
}
