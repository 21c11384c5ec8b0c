/** Reports an Ansible variable that a configuration file needs and that nothing defines. */
import type { UndefinedVariable } from '../../deployments/deployment.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import { settingEntity } from '../../model/entity.ts'
import { createSpan, getSpanText } from '../../source/span.ts'
import { defineRule, type Fix } from '../rule.ts'

export default defineRule({
  id: 'deploy/undefined-variable',
  scope: 'file',
  effects: ['breaks-later'],
  certainty: 'proven',
  versions: 'all',
  title: 'undefined Ansible variable',
  description: joinSentences(
    'Reports an Ansible variable that a Cassandra or WireGuard file needs but that is undefined for at least one host.',
    'The rule skips a variable that may get its value elsewhere, such as from a default, a vault, a fact, or',
    '`--extra-vars` in one of your scripts.',
  ),
  rationale: joinSentences(
    'Ansible stops the play on each host that needs the variable, so those hosts keep their old configuration or get none.',
    'The other hosts continue, and may end up with a different configuration.',
  ),
  remedy: joinSentences(
    'Correct the name, or define the variable in the inventory, `group_vars` or `host_vars`.',
    'If you set the variable with `--extra-vars`, add the `mandatory` filter, as in `{{ my_variable | mandatory }}`.',
    'Foretell assumes that you supply a mandatory variable at run time, and does not report it.',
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
  *check({ parsed, undefinedVariables = [] }) {
    for (const variable of undefinedVariables) {
      const { name, span, hosts, isDefinedForOthers, similar } = variable
      const hostList = `${hosts.length === 1 ? 'host' : 'hosts'} ${formatList(hosts)}`
      yield {
        span,
        message: joinSentences(
          isDefinedForOthers
            ? `Variable ${code(name)} is not defined for ${hostList}, although other hosts have it.`
            : `No file defines variable ${code(name)} for ${hostList}.`,
          `The Ansible task will fail${isDefinedForOthers ? '' : ' unless you pass the variable with `--extra-vars`'}.`,
          similar
            ? `A similar variable, ${code(similar.name)}, is defined. Correct whichever name is misspelled.`
            : 'Define the variable.',
        ),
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
