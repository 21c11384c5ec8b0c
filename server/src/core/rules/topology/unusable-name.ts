import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { claimedDatacenterEntity, claimedRackEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import type { Fact } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'topology/unusable-name',
  scope: 'node',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'repair',
  title: 'datacenter or rack name with quotes, separators or non-ASCII characters',
  description: joinSentences(
    'Reports a datacenter or rack name that contains quotes, a colon, a comma or a character outside printable ASCII.',
    'Also reports an empty name.',
  ),
  rationale: joinParagraphs(
    'A datacenter name with special characters probably does not match your replication settings:',
    bulletList(
      'Quotes in a properties file become part of the name.',
      'A non-ASCII character in a properties file is garbled, because Java reads the file as ISO-8859-1.',
      'A colon or comma ends the name in topology files and tools.',
    ),
  ),
  remedy: joinSentences(
    'If the node has no data yet, choose a name with only ASCII letters, digits, `-` and `_`, without quotes.',
    'A node with data must keep its datacenter and rack names.',
  ),
  sources: ['Java: java.util.Properties', 'Cassandra: PropertyFileSnitch'],
  supersededBy: [
    { rule: 'syntax/properties-trailing-comment', sharing: 'datacenter' },
    { rule: 'syntax/properties-trailing-comment', sharing: 'rack' },
  ],
  invalid: `
#- cluster: 1x3
#- dc1/db3/cassandra-rackdc.properties
dc=dc1
rack="r3"
#    ^^^^ 💡 warning[topology/unusable-name]: quotes
`,
  valid: '#- cluster: 1x3',
  *check(node) {
    for (const [kind, fact] of [
      ['datacenter', node.location.datacenter],
      ['rack', node.location.rack],
    ] as const) {
      const problem = describeNameProblem(kind, fact)
      if (!problem || fact.kind !== 'known') continue

      const span = fact.span ?? node.span
      const unquoted = fact.value.replace(/["']/g, '').trim()
      yield {
        span,
        headline: text`The ${kind} name of node ${node} is ${quoteName(fact.value)}, which ${problem.fault}`,
        detail: problem.effect,
        help: 'Choose a name with ASCII letters and digits',
        helpVersusFix: 'vaguer',
        changesStored: [{ nodes: [node], property: kind }],
        entities: [node],
        relatedEntities: [kind === 'datacenter' ? claimedDatacenterEntity(node) : claimedRackEntity(node)],
        fixes: () =>
          isFromRackdc(node) && /["']/.test(fact.value) && unquoted !== '' && fact.span
            ? [
                {
                  title: `Replace with ${unquoted}`,
                  safe: false,
                  edits: [{ span: fact.span, newText: unquoted }],
                },
              ]
            : [],
      }
    }
  },
})

function isFromRackdc(node: Node): boolean {
  return node.location.source === 'rackdc'
}

function describeNameProblem(
  kind: 'datacenter' | 'rack',
  fact: Fact<string>,
): { readonly fault: string; readonly effect?: string } | undefined {
  if (fact.kind !== 'known') return undefined
  if (fact.value === '') return { fault: 'is empty' }
  if (/["']/.test(fact.value))
    return {
      fault: 'includes quotes',
      effect: `Cassandra treats the names with and without quotes as different ${kind}s.`,
    }
  if (/[:,]/.test(fact.value))
    return { fault: 'includes a colon or comma', effect: 'Topology files and tools treat it as a separator.' }
  if (/[^\x20-\x7e]/.test(fact.value))
    return {
      fault: 'is not plain ASCII',
      effect: 'Java reads properties files as ISO-8859-1, which can garble non-ASCII characters.',
    }
  return undefined
}

function quoteName(name: string): string {
  return name.includes('"') ? name : `"${name}"`
}
