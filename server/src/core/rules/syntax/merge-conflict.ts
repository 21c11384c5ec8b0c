/** Reports unresolved merge conflict markers. */

import { fileEntity } from '../../model/entity.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'syntax/merge-conflict',
  scope: 'file',
  effects: ['refuses', 'never-works'],
  certainty: 'proven',
  versions: 'all',
  title: 'merge conflict that nobody resolved',
  rationale:
    'The file holds two versions of itself and the marks between them. Cassandra does not start with such a cassandra.yaml, and no program reads the other files as either version.',
  remedy: 'Keep one side, take the marks out.',
  sources: ['SnakeYAML: ScannerImpl (while scanning a simple key)', 'git merge: how conflicts are presented'],
  invalid: `
#- cassandra.yaml
cluster_name: prod
<<<<<<< HEAD
#^^^^^^^^^^^ error[syntax/merge-conflict]: merge conflict
num_tokens: 16
=======
num_tokens: 256
>>>>>>> feature
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
`,
  moreInvalid: [
    `
#- cassandra-rackdc.properties
<<<<<<< HEAD
#^^^^^^^^^^^ error[syntax/merge-conflict]: Two versions
dc=dc1
=======
dc=dc2
>>>>>>> feature
rack=r1
`,
  ],
  valid: '#- cluster: 1x1',
  *check({ parsed }) {
    for (const problem of parsed.problems)
      if (problem.kind === 'merge-conflict')
        yield {
          span: problem.span,
          effect: parsed.kind === 'cassandra-yaml' ? 'refuses' : 'never-works',
          message:
            'Two versions of this file stand here in one, with the marks of a merge conflict between them. Keep one side; nothing else in the file is judged until then.',
          entities: [fileEntity(parsed.file)],
        }
  },
})
