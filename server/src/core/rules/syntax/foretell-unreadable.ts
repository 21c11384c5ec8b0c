/** foretell.yaml holds what no schema of it accepts: a promise that is not read is not kept. */

import { say, sentences } from '../../format/say.ts'
import type { DeclaredProblem } from '../../model/project-config/declared.ts'
import { declarationsOf } from '../../model/project-config/foretell-yaml.ts'
import { settingIn } from '../../model/thing.ts'
import { whyNotThere } from '../../source/source-file.ts'
import { textAt } from '../../source/span.ts'
import { rule } from '../rule.ts'
import { sayYamlProblem } from './yaml-problem-words.ts'

/** What is meant instead of the text at the place, it seems. */
function meantBy(problem: DeclaredProblem): string | undefined {
  if (problem.kind.startsWith('unknown-key:')) return problem.kind.slice('unknown-key:'.length)
  return 'instead' in problem ? problem.instead : undefined
}

export default rule({
  id: 'syntax/foretell-unreadable',
  scope: 'file',
  effects: ['breaks-promise'],
  certainty: 'proven',
  releases: 'all',
  title: 'foretell.yaml with something that is not understood',
  why: 'What is not understood is left out: a promise that stands there is not checked, a suppression does not count.',
  remedy: 'Write it as the message says; `foretell schema foretell.yaml` prints what is accepted.',
  sources: ['Foretell: JSON Schema of foretell.yaml'],
  bad: `
#- foretell.yaml
cassandra: "5.0"
longestOutage: soon
#              ^^^^ error[syntax/foretell-unreadable]: a duration such as 80ms, 6h or 7d
asertions:
#^^^^^^^^ 💡 error[syntax/foretell-unreadable]: assertions is meant
  - shop survives any 1 datacenter
workloads:
  - { keyspace: shop, read: LOCAL_QUORUMS }
#                           ^^^^^^^^^^^^^ 💡 error[syntax/foretell-unreadable]: a consistency level
`,
  good: `
#- foretell.yaml
cassandra: "5.0"
longestOutage: 6h
datacenters:
  dc3: { role: analytics, state: joining }
nodes:
  db1: { address: 10.20.0.11, memory: 64GiB, cores: 16 }
network:
  underlayMtu: 1500
  links: [{ between: [dc1, dc2], roundTrip: 80ms, rate: 1Gbit/s, mtu: 1400 }]
`,
  *check({ parsed, unread = [] }) {
    if (parsed.kind !== 'foretell-yaml') return
    for (const { use, why, span } of unread) {
      // It is written by the first `--update-baseline`.
      if (use === 'baseline' && why === whyNotThere) continue
      yield {
        at: span,
        message: sentences(
          say`${textAt(span)} is not read: ${why}.`,
          'Name a file below the folder of this foretell.yaml.',
        ),
        about: [settingIn(parsed, use === 'tokens' ? 'nodes.tokens' : use)],
      }
    }
    for (const problem of declarationsOf(parsed).problems) {
      if (problem.kind === 'merge-conflict') continue
      const suggestion = meantBy(problem)
      yield {
        at: problem.span,
        message: `${'detail' in problem ? problem.detail : sayYamlProblem(problem)}.`,
        ...('setting' in problem && problem.setting !== undefined
          ? { about: [settingIn(parsed, problem.setting)] }
          : {}),
        ...(suggestion
          ? {
              fixes: () => [
                { title: `Write ${suggestion}`, safe: false, edits: [{ at: problem.span, newText: suggestion }] },
              ],
            }
          : {}),
      }
    }
  },
})
