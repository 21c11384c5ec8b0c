/** Classifies a cassandra.yaml as the file of an actual node, or as a template, fragment or other kind of file. */

/**
 * The role of a configuration. Only `node` is counted as a node.
 * - `template`: represents an unknown number of nodes.
 * - `alternative`: a variant next to the file that is used.
 * - `fragment`: a part of another file.
 * - `base`: the file that the files of the nodes below it were derived from.
 * - `spare`: shared settings that reach none of the listed members.
 * - `shipped`: one of a collection of default files, as Cassandra versions ship them.
 * - `image`: a file that a container image starts with as it is.
 * - `test`: a test resource.
 */
export type NodeConfigRole =
  'node' | 'template' | 'alternative' | 'fragment' | 'base' | 'spare' | 'shipped' | 'image' | 'test'

/** Describes for the user why a file is not a node of its own. */
export function describeNonNodeRole(role: Exclude<NodeConfigRole, 'node' | 'template'>): string {
  switch (role) {
    case 'alternative':
      return 'is an alternative to the cassandra.yaml in the same folder'
    case 'fragment':
      return 'has too few settings for a node, so it is treated as part of another file'
    case 'base':
      return 'is the base for the node files in its subfolders'
    case 'spare':
      return 'has no address, and it is unknown which of the nodes use it'
    case 'shipped':
      return 'is one of several default files from Cassandra distributions'
    case 'image':
      return 'goes into a container image, which can start any number of nodes'
    case 'test':
      return 'is a test resource'
  }
}
