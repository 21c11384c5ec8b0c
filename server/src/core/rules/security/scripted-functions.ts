/** Functions in JavaScript that run in the threads of the server: CVE-2021-44521. */
import { linesBefore } from '../../catalog/release.ts'
import { sentences } from '../../format/say.ts'
import { placeOf } from '../../model/node/agreement.ts'
import { booleanSetting } from '../../model/node/setting.ts'
import { settingOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { rule } from '../rule.ts'
import { sayNode } from '../words.ts'

export default rule({
  id: 'security/scripted-functions',
  scope: 'node',
  effects: ['exposes'],
  certainty: 'proven',
  releases: linesBefore('5.0'),
  title: 'JavaScript functions without threads of their own',
  why: 'With these three settings whoever may create a function can leave the sandbox of JavaScript and run commands on the host (CVE-2021-44521).',
  remedy: 'Take user_defined_functions_threads_enabled: false out, and switch functions in JavaScript off.',
  sources: ['CVE-2021-44521', 'CASSANDRA-17352'],
  yieldsTo: [{ rule: 'settings/startup-conflict', sharing: 'setting' }],
  bad: `
#- cluster: 1x1
#- cassandra: 4.1
#- dc1/db1/cassandra.yaml (patch)
user_defined_functions_enabled: true
scripted_user_defined_functions_enabled: true
user_defined_functions_threads_enabled: false
#                                       ^^^^^ 💡 warning[security/scripted-functions]: CVE-2021-44521
allow_insecure_udfs: true
`,
  good: `
#- cluster: 1x1
#- cassandra: 4.1
#- dc1/db1/cassandra.yaml (patch)
user_defined_functions_enabled: true
scripted_user_defined_functions_enabled: true
`,
  *check(node) {
    const isOn = (name: string) => knownValue(booleanSetting(node, name)) === true
    const threads = booleanSetting(node, 'user_defined_functions_threads_enabled')
    const at = placeOf(threads)
    if (!isOn('user_defined_functions_enabled') || !isOn('scripted_user_defined_functions_enabled')) return
    if (knownValue(threads) !== false || !at) return
    yield {
      at,
      message: sentences(
        `Whoever may create a function on ${sayNode(node)} can run commands on its host (CVE-2021-44521).`,
        'Write true, and switch functions in JavaScript off.',
      ),
      about: [settingOf(node, 'user_defined_functions_threads_enabled')],
      concerns: [node],
      fixes: () => [{ title: 'Write true', safe: false, edits: [{ at, newText: 'true' }] }],
    }
  },
})
