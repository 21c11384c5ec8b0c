import type { UndefinedVariable } from '../../deployments/deployment.ts'
import { code, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import { settingEntity } from '../../model/entity.ts'
import { createSpan, getSpanText } from '../../source/span.ts'
import { defineRule, type Fix } from '../rule.ts'

export default defineRule({
  id: 'deploy/undefined-variable',
  scope: 'file',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'repair',
  title: 'undefined Ansible variable',
  description: joinParagraphs(
    joinSentences(
      'Reports an Ansible variable that is undefined for at least one host,',
      'although a Cassandra or WireGuard file needs it.',
    ),
    joinSentences(
      'The rule skips a variable that may get its value elsewhere.',
      'Examples are a default, a vault, an Ansible fact, or `--extra-vars` in one of your scripts.',
    ),
  ),
  rationale: joinSentences(
    'Hosts without the variable keep their old configuration or get none, because Ansible stops the play on them.',
    'The other hosts continue, so their configuration may differ.',
  ),
  remedy: joinParagraphs(
    'Correct the variable name, or define the variable in the inventory, `group_vars` or `host_vars`.',
    joinSentences(
      'If you pass it with `--extra-vars`, add the `mandatory` filter: `{{ my_variable | mandatory }}`.',
      'Foretell then assumes that you supply the variable at run time.',
    ),
  ),
  errorMessages: ["AnsibleUndefinedVariable: '…' is undefined"],
  sources: ['Measured: ansible-core 2.19 fails a template task that reads an undefined variable'],
  invalid: `
#- hosts.ini
[cassandra]
db1 my_cluster_name=shop
#- site.yml
- hosts: cassandra
  tasks:
    - template: { src: cassandra.yaml.j2, dest: /etc/cassandra/cassandra.yaml }
#- templates/cassandra.yaml.j2
cluster_name: {{ my_cluster_nmae }}
#                ^^^^^^^^^^^^^^^ 💡 warning[deploy/undefined-variable]: my_cluster_name
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
endpoint_snitch: SimpleSnitch
commitlog_sync: batch
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: db1
`,
  valid: `
#- hosts.ini
[cassandra]
db1 my_cluster_name=shop
#- site.yml
- hosts: cassandra
  tasks:
    - template: { src: cassandra.yaml.j2, dest: /etc/cassandra/cassandra.yaml }
#- templates/cassandra.yaml.j2
cluster_name: {{ my_cluster_name }}
endpoint_snitch: SimpleSnitch
`,
  fixed: { replace: 'my_cluster_nmae', with: 'my_cluster_name' },
  *check({ parsed, undefinedVariables = [] }) {
    for (const variable of undefinedVariables) {
      const { name, span, hosts, isDefinedForOthers, similar } = variable
      const hostList = `${hosts.length === 1 ? 'host' : 'hosts'} ${formatList(hosts)}`
      yield {
        span,
        headline: isDefinedForOthers
          ? `Variable ${name} is not defined for ${hostList}, although other hosts have it`
          : `No file defines variable ${name} for ${hostList}`,
        detail: `The Ansible task will fail${isDefinedForOthers ? '' : ' unless you pass the variable with `--extra-vars`'}.`,
        help: similar
          ? `Correct whichever name is misspelled: ${code(name)} or the defined variable ${code(similar.name)}`
          : 'Define the variable',
        related: similar?.keys.map(key => ({ span: key, message: `${code(similar.name)} is defined here` })) ?? [],
        entities: [settingEntity(parsed, name)],
        cause: `${name} ${hostList}`,
        fixes: () => createFixes(variable),
      }
    }
  },
})

/** The fixes are not safe, because a similar name does not prove that the value is the intended one. */
function createFixes({ name, span, isDefinedForOthers, similar }: UndefinedVariable): readonly Fix[] {
  if (!similar) return []
  const renameDefinition = {
    title: `Rename the defined variable ${similar.name} to ${name}`,
    safe: false,
    edits: similar.keys.map(key => ({ span: key, newText: name })),
  }
  const offset = getSpanText(span).lastIndexOf(name)
  const use = createSpan(span.file, span.start + offset, span.start + offset + name.length)
  const replaceUse = {
    title: `Replace ${name} with the defined variable ${similar.name}`,
    safe: false,
    edits: offset < 0 || isDefinedForOthers ? [] : [{ span: use, newText: similar.name }],
  }
  return [replaceUse, renameDefinition].filter(({ edits }) => edits.length > 0)
}
