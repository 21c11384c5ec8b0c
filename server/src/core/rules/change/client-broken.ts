import { bulletList, joinParagraphs, numberedList } from '../../format/message-template.ts'
import { type Text, text } from '../../format/text.ts'
import { type Client, hasIgnoredContactPoints } from '../../model/client/client.ts'
import { listLocalDatacenters, listUsedNodes } from '../../model/client/client-routing.ts'
import { listContactNodes } from '../../model/client/contact-nodes.ts'
import { datacenterEntity, fileEntity } from '../../model/entity.ts'
import { getClientEncryption } from '../../model/node/encryption.ts'
import type { Node } from '../../model/node/node.ts'
import { getClassSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { defineRule, type ViolationText } from '../rule.ts'
import { locateSetting } from '../shared/client-checks.ts'

export default defineRule({
  id: 'change/client-broken',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  title: 'edit that disconnects a client',
  description: joinParagraphs(
    'Reports a client that can no longer connect after an edit. The rule checks these cases:',
    bulletList(
      "The edit removes the client's last contact point.",
      "The edit removes the client's local datacenter.",
      'The nodes start to require TLS or a password, and the client is not configured for that.',
    ),
  ),
  rationale: joinParagraphs(
    'The client will fail, either immediately or at its next restart:',
    bulletList(
      'If its local datacenter is removed, the client fails immediately.',
      'If the nodes now require TLS or a password, a client without that setting fails immediately.',
      'If no contact point remains, the client fails at its next restart, which may be much later. Contact points ' +
        'are used only at startup.',
    ),
  ),
  remedy: joinParagraphs(
    numberedList(
      'Give the client the settings that it will need: contact points and a local datacenter that will still exist, ' +
        'TLS, or a password.',
      'Restart the client.',
      'Apply your edit to the cluster.',
    ),
  ),
  sources: ['Java driver: BasicLoadBalancingPolicy.computeNodeDistance', 'Java driver: ContactPoints.merge'],
  supersededBy: [{ rule: 'client/unknown-datacenter', sharing: ['file', 'datacenter'], minSeverity: 'warning' }],
  invalid: `
#- cluster: 1x3
#- app/application.yml
spring:
  cassandra:
    contact-points: 10.20.1.13
#                   ^^^^^^^^^^ warning[change/client-broken]: db3
    local-datacenter: dc1
#- edit
#- removed: dc1/db3
`,
  valid: { replace: 'contact-points: 10.20.1.13', with: 'contact-points: 10.20.1.11,10.20.1.12' },
  *check({ before: oldCluster, after: cluster, clients }) {
    for (const { before, after } of clients) {
      // A new profile or container makes `localhost` a setting for development.
      if (before.usesPublishedPorts && !after.usesPublishedPorts) continue
      const entities = [cluster, fileEntity(resolveOrigin(after.span).file)]
      const oldNames = listLocalDatacenters(oldCluster, before, before.profiles[0])
      const { localDatacenter } = after.profiles[0].loadBalancing
      const local = knownValue(localDatacenter)
      const isRemoved =
        local !== undefined &&
        oldNames.includes(local) &&
        cluster.nodesWithoutDatacenter.length === 0 &&
        !cluster.datacenters.some(datacenter => datacenter.name === local)
      if (isRemoved)
        yield {
          span: locateSetting(after, localDatacenter),
          headline: text`${nameClient(after)} will have no local nodes, because this edit removes its datacenter ${local}`,
          help: 'Move the client to another datacenter first',
          entities: [...entities, datacenterEntity(cluster, local)],
        }
      const problem = cluster.clients.includes(after)
        ? describeNewRequirement(listUsedNodes(oldCluster, before), listUsedNodes(cluster, after), after)
        : !isRemoved &&
          listContactNodes(oldCluster.nodes, before).length > 0 &&
          describeDisconnection(listContactNodes(oldCluster.nodes, after), after)
      if (problem) yield { span: after.span, ...problem, entities }
    }
  },
})

const nameClient = ({ name, variant }: Client): Text => text`Client ${name}${variant ? ` (${variant})` : ''}`

/** `oldNodes` are the nodes of the old revision that the client's new contact points name. */
function describeDisconnection(oldNodes: readonly Node[], client: Client): ViolationText | undefined {
  // `client/setting-ignored` names the cause of ignored contact points.
  if (client.hasUnknownContactPoints || hasIgnoredContactPoints(client)) return undefined
  if (oldNodes.length === 0)
    return {
      headline: text`${nameClient(client)} no longer has a contact point that is a node of this cluster`,
      help: 'Check the new contact points of the client',
    }
  return {
    headline: text`${nameClient(client)} will have no working contact point, so it will not connect at its next start`,
    detail: text`This edit removes or changes the [address|addresses] of [node|nodes] ${oldNodes}.`,
    help: 'Give the client other contact points first',
  }
}

/** A setting that the client states is checked by the rules about clients. */
function describeNewRequirement(
  oldNodes: readonly Node[],
  nodes: readonly Node[],
  client: Client,
): ViolationText | undefined {
  const isNew = (requires: (node: Node) => boolean) => nodes.some(requires) && !oldNodes.some(requires)
  const missing = [
    client.usesTls.kind === 'absent' && isNew(node => knownValue(getClientEncryption(node)) === 'on') && 'TLS',
    client.hasCredentials.kind === 'absent' &&
      isNew(node => knownValue(getClassSetting(node, 'authenticator')) === 'PasswordAuthenticator') &&
      'a password',
  ].filter(name => name !== false)
  if (missing.length === 0) return undefined
  return {
    headline: text`${nameClient(client)} is not configured with ${missing}, which the nodes will require after this edit`,
    detail: 'It will not connect, unless the application sets this in code.',
    help: 'Update the client before you apply this edit',
  }
}
