/** replace_address is for one start. */

import { sentences } from '../../format/say.ts'
import { jvmFacts } from '../../model/node/jvm-facts.ts'
import { settingIn } from '../../model/thing.ts'
import { rule } from '../rule.ts'
import { sayNode } from '../words.ts'
import { optionName } from './flag-words.ts'

export default rule({
  id: 'jvm/replace-address-left',
  scope: 'node',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'replace_address that stays in the options',
  why: 'The property replaces a dead node at the first start. When it is still there at the next restart, the node, now bootstrapped, refuses to start.',
  remedy: 'Use replace_address_first_boot, which later starts ignore, or remove the line once the node has joined.',
  sources: ['Cassandra: StorageService (Cannot replace address with a node that is already bootstrapped)'],
  yieldsTo: [{ rule: 'jvm/startup-refused', sharing: 'setting' }],
  bad: `
#- cluster: 1x3
#- dc1/db3/jvm-server.options
-Dcassandra.replace_address=10.20.1.19
#^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 warning[jvm/replace-address-left]
`,
  good: `
#- cluster: 1x3
#- dc1/db3/jvm-server.options
-Dcassandra.replace_address_first_boot=10.20.1.19
`,
  *check(node) {
    const flag = jvmFacts(node).properties.get('cassandra.replace_address')
    if (!flag || flag.value === '') return
    yield {
      at: flag.span,
      message: sentences(
        `The next restart of ${sayNode(node)} fails:`,
        `a node that has joined cannot replace ${flag.placeholder ? 'another' : flag.value}.`,
        'Use replace_address_first_boot, or remove the line after the first start.',
      ),
      about: [node],
      concerns: [settingIn(node, optionName(flag.span))],
      fixes: () => {
        // Every line of it: else the one before would count.
        const name = '-Dcassandra.replace_address'
        const edits = jvmFacts(node)
          .flags.filter(({ certain, span }) => certain && span.file.text.startsWith(`${name}=`, span.start))
          .map(({ span: { file, start } }) => ({
            at: { file, start: start + name.length, end: start + name.length },
            newText: '_first_boot',
          }))
        return [{ title: 'Use replace_address_first_boot', safe: true, edits }]
      },
    }
  },
})
