import { bulletList, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { ifDeployed, text } from '../../format/text.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { defineRule } from '../rule.ts'
import { listAddressCopies } from '../shared/address-copies.ts'
import { supersededByMalformedAddress } from '../shared/supersessions.ts'
import { listDeploymentFaults } from './deployment-faults-data.ts'
import { identityVariables } from './identity-variables-table.ts'

export default defineRule({
  id: 'deploy/value-mangled',
  scope: 'node',
  effects: ['never-works', 'refuses'],
  certainty: 'proven',
  title: "environment variable value broken by the container's startup script",
  description: joinSentences(
    "Reports an environment variable that the container's startup script cannot copy correctly into a",
    'configuration file.',
    'Either the value changes, or the file becomes invalid.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      'A special character may change the value or stop the container,',
      'because the startup script passes variables to `sed` without escaping them.',
      'Examples for the cluster name:',
    ),
    bulletList(
      '`Prod #1` becomes `Prod`, because `#` starts a comment in cassandra.yaml.',
      '`Prod: East`, `R&D` and `a/b` stop a container of the official image.',
    ),
  ),
  remedy: joinParagraphs(
    joinSentences(
      'Remove the special characters from the value.',
      'In a cluster, datacenter or rack name, use only letters, digits, spaces, dots, hyphens and underscores.',
    ),
    joinSentences(
      'Exception: in the official image, CASSANDRA_CLUSTER_NAME may contain `#` or `:` if you quote it twice,',
      'as in `"\'Shop #2\'"`.',
      'Quotes do not help with `&`, `/` or `\\`.',
    ),
  ),
  sources: [
    "Measured: for CASSANDRA_CLUSTER_NAME='Prod #1', the entrypoint writes `cluster_name: Prod #1`, read as Prod",
    'docker-library/cassandra: docker-entrypoint.sh, _sed-in-place',
  ],
  supersededBy: [supersededByMalformedAddress],
  invalid: `
#- compose.yaml
services:
  db1:
    image: cassandra:4.1
    environment:
      CASSANDRA_CLUSTER_NAME: "Prod #1"
      #                        ^^^^^^^ error[deploy/value-mangled]: Prod
`,
  moreInvalid: [
    `
#- compose.yaml
services:
  db1:
    image: cassandra:4.1
    environment:
      CASSANDRA_CLUSTER_NAME: "Prod: East"
      #                        ^^^^^^^^^^ error[deploy/value-mangled]: will not start
`,
  ],
  valid: { replace: 'CASSANDRA_CLUSTER_NAME: "Prod #1"', with: 'CASSANDRA_CLUSTER_NAME: Prod East' },
  *check(node) {
    for (const { span, variable, actualValue } of listDeploymentFaults(node, 'value-mangled')) {
      const label = identityVariables.get(variable)?.label
      const relatedEntities = listAddressCopies(node, span).map(({ setting }) => nodeSettingEntity(node, setting))
      yield actualValue === undefined
        ? {
            span,
            relatedEntities,
            effect: 'refuses',
            headline: `Cassandra will not start, because the startup script cannot handle a character in ${variable}`,
            detail: text`The container of node ${node} exits.`,
            help: describeFix(variable),
          }
        : {
            span,
            relatedEntities,
            effect: 'never-works',
            headline: text`Cassandra will read ${variable} as "${actualValue}"`,
            detail: "The container's startup script cannot handle a character in the value.",
            help: ifDeployed(
              msg`${describeFix(variable)}${label && `; a node with data must keep its current ${label}`}`,
              describeFix(variable),
            ),
          }
    }
  },
})

function describeFix(variable: string): string {
  return variable === 'CASSANDRA_CLUSTER_NAME'
    ? 'Use only letters, digits, spaces, dots, hyphens and underscores in the name'
    : 'Remove special characters from the value, such as `#`, `&`, slashes, backslashes and quotes'
}
