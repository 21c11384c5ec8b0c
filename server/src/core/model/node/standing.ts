/** Whether a cassandra.yaml is a node's own, and what it is when it is not. */

/**
 * `template` stands for an unknown number of nodes; `alternative` lies beside the file that counts; a `fragment` is a
 * part of another file; a `base` is what the files of nodes below it were made from; `shipped` is one of a collection
 * of files as releases ship them; `test` lies among test resources.
 */
export type NodeRole = 'node' | 'template' | 'alternative' | 'fragment' | 'base' | 'shipped' | 'test'

/** `folder` is that of the foretell.yaml which speaks of the path: whoever puts one among tests means it. */
export function isTestResource(path: string, configFolder: string): boolean {
  const folders = (configFolder === '' ? path : path.slice(configFolder.length + 1)).split('/').slice(0, -1)
  return folders.some((name, i) => isTestFolder(name, folders[i + 1]))
}

/** Folders of unit tests: what lies there is no cluster, and no two files there belong together. */
function isTestFolder(name: string, child = ''): boolean {
  if (name === 'src') return /^(?:it|test\w*|\w+Tests?)$/.test(child)
  if (/^tests?$/.test(name)) return child === 'resources'
  return /^(?:test-?data|(?:test-?)?fixtures|__fixtures__)$/.test(name)
}

/** Why a file stands for no node of its own, as a person would be told. */
export function describeNonNodeRole(role: Exclude<NodeRole, 'node' | 'template'>): string {
  switch (role) {
    case 'alternative':
      return 'an alternative to the cassandra.yaml beside it'
    case 'fragment':
      return 'sets too little for a node: a part of another file'
    case 'base':
      return 'the files of the nodes below it were made from it'
    case 'shipped':
      return 'one of several files as releases ship them'
    case 'test':
      return 'lies among test resources'
  }
}
