/** Reports an environment variable that the image does not read, or does not write to a mounted file. */
import { groupBy } from '../../collections/group-by.ts'
import { bulletList, code, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { createSpan, getSpanText, type Span } from '../../source/span.ts'
import { defineRule, type Fix } from '../rule.ts'
import { listDeploymentFaults } from './deployment-faults-data.ts'

export default defineRule({
  id: 'deploy/variable-without-effect',
  scope: 'node',
  effects: ['never-works', 'breaks-later'],
  certainty: 'proven',
  versions: 'all',
  title: 'environment variable without effect',
  description: joinParagraphs(
    'Reports an environment variable that the Cassandra image ignores, for one of these reasons:',
    bulletList(
      'The variable name is misspelled.',
      'There is a space between the name and `=`.',
      'The variable works only with a different Cassandra image.',
      'You mount your own configuration file, and the image does not write the value into it.',
    ),
  ),
  rationale: joinParagraphs(
    joinSentences(
      'Cassandra runs without your value.',
      'Variable names differ by Docker image: CASSANDRA_DC (official) or CASSANDRA_DATACENTER (Bitnami), for example.',
      'At startup, each image writes its variables into the configuration files, with these exceptions:',
    ),
    bulletList(
      'The Bitnami image does not edit a mounted cassandra.yaml or cassandra-rackdc.properties.',
      'The official image edits only existing lines. It skips a line with spaces around `=`, such as `dc = name`.',
    ),
  ),
  remedy: joinParagraphs(
    'Use the variable name that your image reads, or set the value in the mounted configuration file.',
    joinSentences(
      'With the Bitnami image, you can instead remove the mount.',
      'Then pass each setting in a variable whose name starts with CASSANDRA_CFG_YAML_.',
    ),
  ),
  sources: [
    'Measured: docker-entrypoint.sh with CASSANDRA_DATACENTER=ams leaves dc=dc1',
    'docker-library/cassandra: docker-entrypoint.sh',
    'bitnami/containers: bitnami/cassandra, libcassandra.sh',
  ],
  invalid: `
#- compose.yaml
services:
  db1:
    image: cassandra:4.1
    environment:
      CASSANDRA_DATACENTER: ams
#     ^^^^^^^^^^^^^^^^^^^^ 💡 error[deploy/variable-without-effect]: CASSANDRA_DC
      CASSANDRA_ENDPOINT_SNITCH: GossipingPropertyFileSnitch
`,
  moreInvalid: [
    `
#- compose.yaml
services:
  db1:
    image: cassandra:4.1
    environment:
      - CASSANDRA_NUM_TOKENS = 8
#       ^^^^^^^^^^^^^^^^^^^^^ 💡 error[deploy/variable-without-effect]: space
`,
    `
#- rackdc.properties
dc = london
rack = r1
#- compose.yaml
services:
  db1:
    image: cassandra:4.1
    volumes: ["./rackdc.properties:/etc/cassandra/cassandra-rackdc.properties"]
    environment:
      CASSANDRA_ENDPOINT_SNITCH: GossipingPropertyFileSnitch
      CASSANDRA_DC: ams
#     ^^^^^^^^^^^^ warning[deploy/variable-without-effect]: no line
`,
  ],
  valid: `
#- compose.yaml
services:
  db1:
    image: cassandra:4.1
    environment:
      CASSANDRA_DC: ams
      CASSANDRA_ENDPOINT_SNITCH: GossipingPropertyFileSnitch
`,
  *check(node) {
    for (const { span, variable, alternative } of listDeploymentFaults(node, 'variable-without-effect'))
      yield {
        span,
        effect: 'never-works',
        message: joinSentences(
          describeIgnoredVariable(variable, alternative, node.deployment?.kind === 'compose'),
          identityLabels.has(alternative ?? '') &&
            joinSentences(
              'After this fix, the value takes effect.',
              msg`If the node already has data, use the ${identityLabels.get(alternative ?? '')}`,
              'that it currently reports, or it might not start.',
            ),
        ),
        cause: variable,
        relatedEntities: alternative === 'CASSANDRA_SEEDS' ? [nodeSettingEntity(node, 'seed_provider')] : [],
        fixes: () => (alternative === undefined ? [] : createRenameFixes(span, variable, alternative)),
      }
    const unwritten = listDeploymentFaults(node, 'variable-not-written')
    for (const [cause, faults] of groupBy(unwritten, ({ path, missingLine }) => `${path} ${missingLine}`)) {
      const message = describeUnwrittenVariables(
        faults.map(({ variable }) => variable),
        faults[0]!,
      )
      for (const { span } of faults) yield { span, effect: 'breaks-later', message, cause }
    }
  },
})

function describeUnwrittenVariables(
  variables: readonly string[],
  { path, missingLine }: { readonly path: string; readonly missingLine: string | undefined },
): string {
  const labels = variables.flatMap(variable => identityLabels.get(variable) ?? [])
  return joinSentences(
    msg`${variables} [has|have] no effect,`,
    missingLine === undefined
      ? msg`because the Bitnami image does not edit the mounted file ${path}.`
      : msg`because the mounted file ${path} has no line that starts with ${code(missingLine)}.`,
    missingLine === undefined
      ? 'Edit that file instead, or remove the mount and use only variables.'
      : 'Add such a line, or remove the variable.',
    labels.length > 0 &&
      msg`If the node already has data, make sure that its ${labels} [stays|stay] the same, or it might not start.`,
  )
}

/** The variables for values that a node stores with its data, and what messages call each value. */
const identityLabels: ReadonlyMap<string, string> = new Map([
  ['CASSANDRA_DC', 'datacenter name'],
  ['CASSANDRA_DATACENTER', 'datacenter name'],
  ['CASSANDRA_RACK', 'rack name'],
  ['CASSANDRA_CLUSTER_NAME', 'cluster name'],
  ['CASSANDRA_NUM_TOKENS', 'number of tokens'],
  ['CASSANDRA_ENDPOINT_SNITCH', 'snitch'],
])

function describeIgnoredVariable(variable: string, alternative: string | undefined, isCompose: boolean): string {
  if (variable.endsWith(':'))
    return joinSentences(
      msg`${alternative} is not set, because a list item needs \`=\` instead of a colon.`,
      msg`Use ${code(`${alternative}=VALUE`)}.`,
    )
  if (variable.trimEnd() === alternative && !isCompose)
    return msg`${alternative} is not set, because its name ends with a space. Remove the space.`
  if (variable.trimEnd() === alternative)
    return joinSentences(
      msg`There is a space between ${alternative} and \`=\`.`,
      'Recent Compose versions will reject the file, and older versions will not set the variable.',
      'Remove the spaces around `=`.',
    )
  return joinSentences(
    msg`This image does not read ${variable}, so the variable has no effect.`,
    alternative === undefined ? 'Remove it.' : msg`Use ${alternative} instead.`,
  )
}

/** The fix is not safe, because the variable then takes effect. */
function createRenameFixes(span: Span, variable: string, alternative: string): readonly Fix[] {
  const offset = getSpanText(span).indexOf(variable)
  if (offset < 0 || variable.endsWith(':')) return []
  const [start, end] = [span.start + offset, span.start + offset + variable.length]
  const separator = variable.endsWith(' ') ? /^= */.exec(span.file.text.slice(end, end + 100))?.[0] : undefined
  const edit = separator
    ? { span: createSpan(span.file, start, end + separator.length), newText: `${alternative}=` }
    : { span: createSpan(span.file, start, end), newText: alternative }
  return [
    {
      title: separator ? 'Remove the spaces around =' : `Rename the variable to ${alternative}`,
      safe: false,
      edits: [edit],
    },
  ]
}
