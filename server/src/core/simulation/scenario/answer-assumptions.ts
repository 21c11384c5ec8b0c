/** Names the assumptions that an answer has made about clients, logins and keyspaces, for programs that read it. */

import { listAssumedClientSettings } from '../../model/client/assumed-settings.ts'
import { leavesDefaultUnused, leavesSerialUnused } from '../../model/client/client-statements.ts'
import { isGuessed } from '../../source/basis.ts'
import { listOmittedDefaults } from '../requests/workload-requests.ts'
import type { Scenario } from './scenario.ts'

type AnswerAssumption =
  | 'no-logins'
  | 'no-other-clients'
  | 'client-cluster'
  | 'client-keyspace'
  | 'default-level'
  | 'unused-level'
  | 'keyspace-name'

export interface AnswerAssumptions {
  /** Set if the answer rests on assumptions. A gate or an assertion may then fail although the answer is OK. */
  readonly assumes?: readonly AnswerAssumption[]
}

export function reportAnswerAssumptions({ cluster, assumesNoLogins }: Scenario): AnswerAssumptions {
  const { keyspaces } = cluster
  const clients = cluster.purpose === 'answer' ? cluster.clients : []
  const holds: { readonly [A in AnswerAssumption]: boolean } = {
    'no-logins': assumesNoLogins,
    'no-other-clients': clients.length > 0 && keyspaces.some(keyspace => listOmittedDefaults(keyspace).length > 0),
    'client-cluster': clients.some(isGuessed),
    'client-keyspace': clients.some(({ hasAssumedKeyspace }) => hasAssumedKeyspace),
    'default-level':
      clients.length > 0 &&
      listAssumedClientSettings(cluster).some(
        ({ noun }) => noun === 'consistency level' || noun === 'serial consistency level',
      ),
    'unused-level': clients.some(client => leavesDefaultUnused(cluster, client) || leavesSerialUnused(cluster, client)),
    'keyspace-name': keyspaces.some(({ writtenName }) => writtenName),
  }
  const assumes = (Object.keys(holds) as AnswerAssumption[]).filter(name => holds[name])
  return assumes.length > 0 ? { assumes } : {}
}
