import { joinSentences } from '../../format/message-template.ts'
import { fileEntity } from '../../model/entity.ts'
import { listLeftoverMarkers, type MarkerSyntax } from '../../syntax/leftover-markers.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { defineRule, type Violation } from '../rule.ts'
import { deleteLines } from '../shared/line-edits.ts'

export default defineRule({
  id: 'syntax/merge-conflict',
  scope: 'file',
  effects: ['refuses', 'never-works', 'breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'unresolved merge conflict',
  description: joinSentences(
    'Reports merge conflict markers, such as `<<<<<<< HEAD`, in a configuration file or a CQL script.',
    'A whole conflict keeps Foretell from checking the file. If only one or two markers are left, the other lines are checked as usual.',
  ),
  rationale: joinSentences(
    'Cassandra will not start if cassandra.yaml contains conflict markers.',
    'Other configuration files will not work as intended, because they contain two versions of the same lines.',
  ),
  remedy: 'Keep one version of the conflicting lines, and remove the conflict markers.',
  errorMessages: ['Invalid yaml: …'],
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
#^^^^^^^^^^^ error[syntax/merge-conflict]: merge conflict
dc=dc1
=======
dc=dc2
>>>>>>> feature
rack=r1
`,
    `
#- cassandra-rackdc.properties
dc=dc1
>>>>>>> feature
#^^^^^^^^^^^^^^ 💡 warning[syntax/merge-conflict]: left over
rack=r1
`,
  ],
  valid: '#- cluster: 1x1',
  fixed: { replace: '>>>>>>> feature\n', with: '' },
  *check({ parsed, unreadableDeployment }) {
    for (const problem of unreadableDeployment ? [unreadableDeployment.problem] : parsed.problems)
      if (problem.kind === 'merge-conflict')
        yield {
          span: problem.span,
          effect: parsed.kind === 'cassandra-yaml' ? 'refuses' : 'never-works',
          headline: 'This file has an unresolved merge conflict',
          detail: 'Foretell does not check the rest of the file.',
          help: 'Keep one version of the lines, and remove the conflict markers',
          entities: [fileEntity(parsed.file)],
        }
    yield* reportLeftoverMarkers(parsed)
  },
})

/** How each kind of file is read, and who rejects a marker in it. Java takes one for a key that nobody asks for. */
const readersByKind: { readonly [K in ParsedFile['kind']]?: readonly [MarkerSyntax, consequence?: string] } = {
  'cassandra-yaml': ['yaml', 'Cassandra will not start'],
  'cassandra-env': ['shell', 'The shell will reject this line'],
  cql: ['cql', 'Cassandra will reject the statement'],
  wireguard: ['lines', 'wg will reject the file'],
  topology: ['lines', 'Cassandra will take this line for a node'],
  rackdc: ['lines'],
  'jvm-options': ['lines'],
  'client-config': ['lines'],
}

function* reportLeftoverMarkers({ kind, file }: ParsedFile): Iterable<Violation> {
  const [syntax, consequence] = readersByKind[kind] ?? []
  for (const span of syntax ? listLeftoverMarkers(file, syntax) : [])
    yield {
      span,
      effect: consequence ? 'refuses' : 'breaks-later',
      headline: consequence
        ? `${consequence} because of a leftover merge conflict marker`
        : 'This marker is left over from a merge conflict',
      help: 'Delete the marker, and check that only one version of the lines around it is left',
      entities: [fileEntity(file)],
      cause: file.path,
      fixes: () => [{ title: 'Delete the marker', safe: false, edits: [deleteLines(span)] }],
    }
}
