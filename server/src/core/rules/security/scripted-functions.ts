import { listSeriesBefore } from '../../catalog/cassandra-version.ts'
import { bulletList, code, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getBooleanSetting, getNodeSettingName } from '../../model/node/setting.ts'
import { findFactSpan } from '../../model/node/value-groups.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { nameNode } from '../shared/node-messages.ts'

export default defineRule({
  id: 'security/scripted-functions',
  scope: 'node',
  effects: ['exposes'],
  certainty: 'proven',
  versions: listSeriesBefore('5.0'),
  title: 'JavaScript user-defined functions that can escape the sandbox',
  description: joinParagraphs(
    joinSentences(
      'Reports a node that runs JavaScript user-defined functions (UDFs) without separate threads.',
      'The node has all three of these settings, or their older names:',
    ),
    bulletList(
      '`user_defined_functions_enabled: true`',
      '`scripted_user_defined_functions_enabled: true`',
      '`user_defined_functions_threads_enabled: false`',
    ),
  ),
  rationale: joinSentences(
    'Anyone who is allowed to create a function can run commands on the host (CVE-2021-44521).',
    'With `user_defined_functions_threads_enabled: false`, a JavaScript function can escape the sandbox.',
  ),
  remedy: joinParagraphs(
    'Make both changes in cassandra.yaml:',
    bulletList(
      joinSentences(
        'Remove `user_defined_functions_threads_enabled: false`.',
        'Before Cassandra 4.1, its name is enable_user_defined_functions_threads.',
      ),
      joinSentences(
        'Set `scripted_user_defined_functions_enabled: false` to disable JavaScript functions.',
        'Before Cassandra 4.1, its name is enable_scripted_user_defined_functions.',
      ),
    ),
  ),
  sources: ['CVE-2021-44521', 'CASSANDRA-17352'],
  supersededBy: [{ rule: 'settings/startup-conflict', sharing: 'setting' }],
  invalid: `
#- cluster: 1x1
#- cassandra: 4.1
#- dc1/db1/cassandra.yaml (patch)
user_defined_functions_enabled: true
scripted_user_defined_functions_enabled: true
user_defined_functions_threads_enabled: false
#                                       ^^^^^ 💡 warning[security/scripted-functions]: CVE-2021-44521
allow_insecure_udfs: true
`,
  valid: `
#- cluster: 1x1
#- cassandra: 4.1
#- dc1/db1/cassandra.yaml (patch)
user_defined_functions_enabled: true
scripted_user_defined_functions_enabled: true
`,
  fixed: { replace: 'false', with: 'true' },
  *check(node) {
    const isEnabled = (name: string) => knownValue(getBooleanSetting(node, name)) === true
    const threads = getBooleanSetting(node, 'user_defined_functions_threads_enabled')
    const span = findFactSpan(threads)
    if (!isEnabled('user_defined_functions_enabled') || !isEnabled('scripted_user_defined_functions_enabled')) return
    if (knownValue(threads) !== false || !span) return
    const threadsName = getNodeSettingName(node, 'user_defined_functions_threads_enabled')
    const scriptedName = getNodeSettingName(node, 'scripted_user_defined_functions_enabled')
    yield {
      span,
      headline: 'Anyone who can create a function can run commands on the host (CVE-2021-44521)',
      detail: text`JavaScript functions are enabled, and ${nameNode(node)} does not run them in separate threads.`,
      help: `Set ${code(`${threadsName}: true`)}, and disable JavaScript with ${code(`${scriptedName}: false`)}`,
      entities: [nodeSettingEntity(node, 'user_defined_functions_threads_enabled')],
      relatedEntities: [node],
      fixes: () => [{ title: `Set ${threadsName} to true`, safe: false, edits: [{ span, newText: 'true' }] }],
    }
  },
})
