import { findNamedProtection } from '../../catalog/protection-names.ts'
import { groupBy } from '../../collections/group-by.ts'
import { bulletList, code, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { createSpan, getSpanText, type Span } from '../../source/span.ts'
import type { StoredValueChange } from '../fix-harm.ts'
import { defineRule, type FindingEffect, type Fix, type ViolationText } from '../rule.ts'
import { describeDanger, describeEnabling, getProtectionState } from '../shared/protection-messages.ts'
import { listDeploymentFaults } from './deployment-faults-data.ts'
import { identityVariables } from './identity-variables-table.ts'
import { checkProtectionVariables, isSingleNode } from './protection-variables.ts'

export default defineRule({
  id: 'deploy/variable-without-effect',
  scope: 'node',
  effects: ['never-works', 'breaks-later', 'exposes', 'informs'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'repair',
  title: 'environment variable without effect',
  description: joinParagraphs(
    'Reports an environment variable that the Cassandra image ignores, for one of these reasons:',
    bulletList(
      'The variable name is misspelled.',
      'There is a space between the name and `=`.',
      'The variable works only with a different Cassandra image.',
      'The variable is for authentication or TLS, such as CASSANDRA_PASSWORD. The official image has no such variables.',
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
      'If the variable is for authentication or TLS, removing it leaves the node unprotected.',
      'Turn the protection on in a mounted cassandra.yaml. The first user is `cassandra`, with the password `cassandra`.',
    ),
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
#     ^^^^^^^^^^^^^^^^^^^^ 💡 warning[deploy/variable-without-effect]: CASSANDRA_DC
      CASSANDRA_ENDPOINT_SNITCH: GossipingPropertyFileSnitch
`,
  moreInvalid: [
    `
#- compose.yaml
services:
  db1:
    image: cassandra:4.1
    environment:
      CASSANDRA_AUTHENTICATOR: PasswordAuthenticator
#     ^^^^^^^^^^^^^^^^^^^^^^^ warning[deploy/variable-without-effect]: without a password
`,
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
#- compose.yaml
services:
  db1:
    image: cassandra:4.1
    environment:
      CASSANDRA_AUTHORIZER: AllowAllAuthorizer
#     ^^^^^^^^^^^^^^^^^^^^ info[deploy/variable-without-effect]: does not read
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
  valid: { replace: 'CASSANDRA_DATACENTER: ams', with: 'CASSANDRA_DC: ams' },
  *check(node) {
    yield* checkProtectionVariables(node)
    for (const { span, variable, value, alternative } of listDeploymentFaults(node, 'variable-without-effect')) {
      if (alternative === undefined) continue
      yield {
        span,
        effect: getEffect(node, variable, value, alternative),
        ...describeIgnoredVariable(variable, alternative, node.deployment?.kind === 'compose'),
        cause: variable,
        endsWithJoin: alternative === 'CASSANDRA_SEEDS',
        changesStored: listStoredChanges(node, [alternative], value),
        relatedEntities: alternative === 'CASSANDRA_SEEDS' ? [nodeSettingEntity(node, 'seed_provider')] : [],
        fixes: () => createRenameFixes(span, variable, alternative),
      }
    }
    const unwritten = listDeploymentFaults(node, 'variable-not-written')
    for (const [cause, faults] of groupBy(unwritten, ({ path, missingLine }) => `${path} ${missingLine}`)) {
      const variables = faults.map(({ variable }) => variable)
      const wording = describeUnwrittenVariables(node, variables, faults[0]!)
      const changesStored = listStoredChanges(node, variables)
      for (const { span } of faults) yield { span, effect: 'breaks-later', ...wording, cause, changesStored }
    }
  },
})

const listStoredChanges = (node: Node, variables: readonly string[], value?: string): readonly StoredValueChange[] =>
  variables
    .flatMap(variable => identityVariables.get(variable) ?? [])
    .map(({ property }) => ({ nodes: [node], property, value }))

/** An ignored variable is an error only if Compose rejects it or the node misses its seeds. */
function getEffect(node: Node, variable: string, value: string, alternative: string): FindingEffect {
  if (variable.endsWith(' ') && node.deployment?.kind === 'compose') return 'never-works'
  if (alternative === 'CASSANDRA_SEEDS') {
    const ownNames = [node.name, 'localhost', '127.0.0.1', ...(node.deployed?.hostNames ?? [])]
    return ownNames.includes(value.trim()) ? 'informs' : 'never-works'
  }
  if (value === 'off') return 'informs'
  const { datacenter, rack } = node.location
  const actual = {
    'datacenter name': datacenter,
    'rack name': rack,
    'cluster name': node.clusterName,
    snitch: node.snitch,
  }
  const fact = Object.entries(actual).find(([label]) => label === identityVariables.get(alternative)?.label)?.[1]
  return fact?.kind === 'known' && fact.value === value ? 'informs' : 'breaks-later'
}

function describeUnwrittenVariables(
  node: Node,
  variables: readonly string[],
  { path, missingLine }: { readonly path: string; readonly missingLine: string | undefined },
): ViolationText {
  const [missing] = variables
    .flatMap(variable => findNamedProtection(variable) ?? [])
    .filter(protection => getProtectionState(node, protection) === 'off')
  if (missing)
    return {
      headline: msg`${variables} [has|have] no effect, so ${describeDanger(missing)}`,
      detail: `The Bitnami image does not edit the mounted file ${path}.`,
      help: text`Set ${describeEnabling(missing, path, isSingleNode(node))}`,
    }
  if (missingLine === undefined)
    return {
      headline: msg`${variables} [has|have] no effect, because the Bitnami image does not edit the mounted file ${path}`,
      help: 'Edit that file instead, or remove the mount and use only variables',
    }
  return {
    headline: msg`${variables} [has|have] no effect, because the mounted file ${path} has no line to replace`,
    help: `Remove the variable, or add a line that starts with ${code(missingLine)}`,
  }
}

function describeIgnoredVariable(variable: string, alternative: string, isCompose: boolean): ViolationText {
  if (variable.endsWith(':'))
    return {
      headline: `${alternative} is not set, because a list item needs "=" instead of a colon`,
      help: `Use ${code(`${alternative}=VALUE`)}`,
    }
  if (variable.trimEnd() === alternative && !isCompose)
    return { headline: `${alternative} is not set, because its name ends with a space`, help: 'Remove the space' }
  if (variable.trimEnd() === alternative)
    return {
      headline: `${alternative} will not be set, because there is a space before "="`,
      detail: 'Recent Compose versions will reject the file, and older versions will not set the variable.',
      help: 'Remove the spaces around `=`',
    }
  return {
    headline: `This image does not read ${variable}, so the variable has no effect`,
    help: `Use ${alternative} instead`,
  }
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
