import { joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { settingEntity } from '../../model/entity.ts'
import { getJvmFacts } from '../../model/node/jvm-facts.ts'
import { findReplacement } from '../../model/node/replacement.ts'
import { defineRule } from '../rule.ts'
import { getJavaOptionName } from '../shared/java-option-name.ts'
import { nameNode } from '../shared/node-messages.ts'

export default defineRule({
  id: 'jvm/replace-address-left',
  scope: 'node',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'repair',
  title: 'replace_address still set in the JVM options',
  description: 'Reports `-Dcassandra.replace_address` in the JVM options of a node.',
  rationale: joinSentences(
    'If replace_address is still set after you replace a dead node, the new node will fail to restart.',
    'Cassandra rejects this option on a node that has already joined the cluster.',
  ),
  remedy: joinSentences(
    'Rename replace_address to replace_address_first_boot, which Cassandra ignores at later starts.',
    'Or remove the option after the node has joined.',
  ),
  errorMessages: ['Cannot replace address with a node that is already bootstrapped'],
  sources: ['Cassandra: StorageService (Cannot replace address with a node that is already bootstrapped)'],
  supersededBy: [{ rule: 'jvm/startup-refused', sharing: 'setting' }],
  invalid: `
#- cluster: 1x3
#- dc1/db3/jvm-server.options
-Dcassandra.replace_address=10.20.1.19
#^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 warning[jvm/replace-address-left]
`,
  valid: {
    replace: '-Dcassandra.replace_address=10.20.1.19',
    with: '-Dcassandra.replace_address_first_boot=10.20.1.19',
  },
  *check(node) {
    const replacement = findReplacement(node)
    if (!replacement?.stopsRestart) return
    const { span, target, stage } = replacement
    // Whoever restarts a node restarts one that has joined.
    const stopsNode = stage !== 'pending'

    yield {
      span,
      headline: text`The next restart will fail after ${nameNode(node)} has replaced ${target === undefined ? 'the dead node' : text`the node at ${target}`}, because of replace_address`,
      detail: 'Cassandra rejects replace_address on a node that has already joined the cluster.',
      help:
        stage === 'done'
          ? 'Remove replace_address, or rename it to replace_address_first_boot'
          : 'Use replace_address_first_boot instead, or remove replace_address after the node has joined',
      warnsOfOutage: stopsNode,
      preventsStart: stopsNode,
      entities: [node],
      relatedEntities: [settingEntity(node, getJavaOptionName(span))],
      fixes: () => {
        // Edit every occurrence. Otherwise an earlier one would take effect.
        const name = '-Dcassandra.replace_address'
        const edits = getJvmFacts(node)
          .flags.filter(({ unconditional, span }) => unconditional && span.file.text.startsWith(`${name}=`, span.start))
          .map(({ span: { file, start } }) => ({
            span: { file, start: start + name.length, end: start + name.length },
            newText: '_first_boot',
          }))
        return [{ title: 'Rename to replace_address_first_boot', safe: true, edits }]
      },
    }
  },
})
