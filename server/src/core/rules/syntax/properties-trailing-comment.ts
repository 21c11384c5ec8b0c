import { bulletList, code, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import {
  type ClaimedLocationEntity,
  claimedDatacenterEntity,
  claimedRackEntity,
  type FileEntity,
  fileEntity,
  settingEntity,
} from '../../model/entity.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'syntax/properties-trailing-comment',
  scope: 'file',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'repair',
  title: 'comment after a value in a properties file',
  description:
    'Reports a `#` or `!` comment after a value in cassandra-rackdc.properties or cassandra-topology.properties.',
  rationale: joinParagraphs(
    joinSentences(
      'The comment becomes part of the value.',
      'For example, `dc=dc1 # Berlin` names the datacenter `dc1 # Berlin`, which does not match `dc1` in the',
      'replication settings of a keyspace.',
    ),
    'In a properties file, `#` and `!` start a comment only at the start of a line.',
  ),
  remedy: joinParagraphs(
    "First check the node's datacenter and rack names in `nodetool status`:",
    bulletList(
      'If they do not show the comment, or the node is new: move the comment to its own line.',
      joinSentences(
        'If you see a name such as `dc1 # Berlin`: keep the line, or the node will not start.',
        'To correct the name, migrate to a new datacenter.',
      ),
    ),
  ),
  sources: ['Java: java.util.Properties.load'],
  invalid: `
#- cluster: 1x3
#- dc1/db3/cassandra-rackdc.properties
dc=dc1
rack=r3 # next to the door
#    ^^^^^^^^^^^^^^^^^^^^^ 💡 warning[syntax/properties-trailing-comment]: r3 # next to the door
`,
  valid: { replace: 'rack=r3 # next to the door', with: '# next to the door\nrack=r3' },
  *check({ parsed }) {
    if (parsed.kind !== 'rackdc' && parsed.kind !== 'topology') return
    for (const entry of parsed.entries) {
      const trailing = entry.placeholder ? undefined : findTrailingComment(entry.value)
      if (!trailing) continue

      const label =
        parsed.kind === 'topology' ? `location of ${entry.key}` : (keyLabels.get(entry.key) ?? `value of ${entry.key}`)
      const setsLocation = parsed.kind === 'topology' || entry.key === 'dc' || entry.key === 'rack'
      const noun = parsed.kind === 'topology' ? 'location' : `${label} name`
      const file = parsed.file
      const sourceText = file.text.slice(entry.valueSpan.start, entry.valueSpan.end)
      const inSource = findTrailingComment(sourceText)

      yield {
        span: entry.valueSpan,
        headline: `Cassandra reads the ${parsed.kind === 'rackdc' && setsLocation ? noun : label} as "${truncate(entry.value.trimEnd())}", including the comment`,
        detail: `${code(trailing.marker)} starts a comment only at the start of a line.`,
        help: 'Move the comment to its own line',
        entities: [settingEntity(parsed, entry.key)],
        relatedEntities: getLocationEntities(fileEntity(file), entry.key),
        fixes: () => {
          if (!inSource) return []
          const value = sourceText.slice(0, inSource.start)
          const comment = sourceText.slice(inSource.start).trim()
          return [
            {
              title: `Move the comment to its own line (the ${label} becomes ${truncate(value)})`,
              safe: false,
              edits: [
                { span: { file, start: entry.span.start, end: entry.span.start }, newText: `${comment}\n` },
                {
                  span: { file, start: entry.valueSpan.start + inSource.start, end: entry.valueSpan.end },
                  newText: '',
                },
              ],
            },
          ]
        },
      }
    }
  },
})

const keyLabels: ReadonlyMap<string, string> = new Map([
  ['dc', 'datacenter'],
  ['rack', 'rack'],
])

/** Returns the entity of the datacenter or rack that a key of a rackdc file sets. */
function getLocationEntities(file: FileEntity, key: string): readonly ClaimedLocationEntity[] {
  if (key === 'dc') return [claimedDatacenterEntity(file)]
  return key === 'rack' ? [claimedRackEntity(file)] : []
}

/** Finds the whitespace and comment marker after a value. Visits each whitespace character only once. */
function findTrailingComment(value: string): { readonly start: number; readonly marker: string } | undefined {
  const match = /[ \t][#!]/.exec(value)
  if (!match) return undefined
  let start = match.index
  while (start > 0 && (value[start - 1] === ' ' || value[start - 1] === '\t')) start--
  return { start, marker: match[0].slice(1) }
}

function truncate(text: string): string {
  return text.length > 80 ? `${text.slice(0, 77)}…` : text
}
