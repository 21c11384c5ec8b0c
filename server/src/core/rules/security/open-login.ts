/** A cluster that asks nobody for a password. */

import { memo } from '../../cache/memo.ts'
import { say, sentences } from '../../format/say.ts'
import { placeOf, placesOf } from '../../model/node/agreement.ts'
import { clientExposure } from '../../model/node/exposure.ts'
import type { Node } from '../../model/node/node.ts'
import { classSetting, numberSetting } from '../../model/node/setting.ts'
import { settingOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { rule } from '../rule.ts'
import { unlessMisspelt } from '../yields.ts'

export default rule({
  id: 'security/open-login',
  scope: 'cluster',
  effects: ['exposes', 'informs'],
  certainty: 'advice',
  releases: 'all',
  title: 'cluster without login',
  why: 'With AllowAllAuthenticator, the default, whoever reaches the port for clients can read, change and drop everything.',
  remedy:
    'In this order, or clients are cut off: give all clients a name and a password; replicate system_auth to every datacenter and repair it; set authenticator: PasswordAuthenticator node by node; make the roles and their grants, and change the password of cassandra; set authorizer: CassandraAuthorizer last.',
  sources: ['cassandra.yaml: authenticator', 'Apache Cassandra documentation: Security, internal authentication'],
  yieldsTo: [unlessMisspelt],
  bad: `
#- cluster: 1x2
#- dc1/db1/cassandra.yaml (patch)
rpc_address: 0.0.0.0
#            ^^^^^^^ warning[security/open-login]: 9042
broadcast_rpc_address: 10.20.1.11
`,
  alsoBad: [
    `
#- cluster: 1x2
#- dc1/db1/cassandra.yaml (patch)
rpc_address: 10.20.1.11
#            ^^^^^^^^^^ info[security/open-login]: no login
`,
  ],
  good: `
#- cluster: 1x2
#- dc1/*/cassandra.yaml (patch)
authenticator: PasswordAuthenticator
authorizer: CassandraAuthorizer
`,
  *check(cluster) {
    if (cluster.nodes.length < 2) return
    const open = cluster.nodes.filter(asksNoLogin)
    // The way from everywhere is the finding; that from inside goes with it.
    const exposed = open.filter(node => clientExposure(node) === 'open')
    const nodes = exposed.length > 0 ? exposed : open.filter(node => clientExposure(node) === 'inside')
    const [first, ...rest] = placesOf(
      nodes,
      node => placeOf(classSetting(node, 'authenticator')) ?? placeOf(node.addresses.rpc),
    )
    if (!first) return
    const [node] = first.nodes
    const port = knownValue(numberSetting(node!, 'native_transport_port')) ?? 9042
    yield {
      at: first.at,
      effect: exposed.length > 0 ? 'exposes' : 'informs',
      message: sentences(
        say`Whoever reaches ${knownValue(node!.addresses.rpc)} port ${port} can read and change everything:`,
        say`${nodes} [asks|ask] for no login. Give clients their passwords first, then set PasswordAuthenticator.`,
      ),
      see: rest.slice(0, 20).map(place => ({ at: place.at, message: say`and ${place.nodes}` })),
      about: [cluster],
      concerns: nodes.slice(0, 100).flatMap(one => [one, settingOf(one, 'authenticator')]),
    }
  },
})

const asksNoLogin: (node: Node) => boolean = memo(
  node => knownValue(classSetting(node, 'authenticator')) === 'AllowAllAuthenticator',
)
