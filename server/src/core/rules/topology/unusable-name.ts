/** Reports a datacenter or rack name that is read differently than intended, or that other tools cannot express. */

import { joinSentences, msg } from '../../format/message-template.ts'
import { datacenterLocationEntity, rackLocationEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import type { Fact } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'topology/unusable-name',
  scope: 'node',
  effects: ['breaks-later'],
  certainty: 'proven',
  versions: 'all',
  title: 'datacenter or rack name with quotes, separators or letters outside ASCII',
  rationale: joinSentences(
    'A properties file has no quotes: they become part of the name. It is read as ISO-8859-1,',
    'so that an umlaut in UTF-8 becomes two letters.',
    'Colons and commas separate names in topology files and in tools. No keyspace would name such a datacenter.',
  ),
  remedy: 'Write plain ASCII letters, digits, - and _ without quotes. A node that holds data has to keep its name.',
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
      const problem = describeNameProblem(fact)
      if (!problem || fact.kind !== 'known') continue
      const span = fact.span ?? node.span
      const unquoted = fact.value.replace(/["']/g, '').trim()
      yield {
        span,
        message: msg`The ${kind} of ${node} is ${quoteName(fact.value)}: ${problem}. Write plain letters and digits.`,
        entities: [node],
        relatedEntities: [kind === 'datacenter' ? datacenterLocationEntity(node) : rackLocationEntity(node)],
        fixes: () =>
          isFromRackdc(node) && /["']/.test(fact.value) && unquoted !== '' && fact.span
            ? [
                {
                  title: `Write ${unquoted} (only if ${node.name} is new)`,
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

function describeNameProblem(fact: Fact<string>): string | undefined {
  if (fact.kind !== 'known') return undefined
  if (fact.value === '') return 'the name is empty'
  if (/["']/.test(fact.value)) return 'the quotes are part of it'
  if (/[:,]/.test(fact.value)) return 'a colon or comma ends a name elsewhere'
  if (/[^\x20-\x7e]/.test(fact.value)) return 'Java reads the file as ISO-8859-1'
  return undefined
}

function quoteName(name: string): string {
  return name.includes('"') ? `\`${name}\`` : `"${name}"`
}
