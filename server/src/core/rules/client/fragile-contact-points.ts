import { bulletList, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import type { Client } from '../../model/client/client.ts'
import {
  listContactDatacenters,
  listFailoverDatacenters,
  listLocalDatacenters,
} from '../../model/client/client-routing.ts'
import { findContactNodes, getEquivalentHost, listContactNodes } from '../../model/client/contact-nodes.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { createSpan, getSpanText, type Span } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import { defineRule, type Fix } from '../rule.ts'
import { type ClientSubject, type ClientViolation, checkClients } from '../shared/client-checks.ts'
import { insertLinesBelow, isInFlowCollection, replaceSpan } from '../shared/line-edits.ts'
import { formatDatacenters } from '../shared/workload-findings.ts'

export default defineRule({
  id: 'client/fragile-contact-points',
  scope: 'cluster',
  effects: ['breaks-later', 'informs'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'tuning',
  title: 'client that contacts only one node or datacenter at startup',
  description: joinParagraphs(
    'Reports a client that cannot start when one node or one datacenter is down. There are three cases:',
    bulletList(
      'The client has only one contact point.',
      'The client has no contact point in its local datacenter.',
      'The client is configured to fail over to a remote datacenter, but has no contact point there.',
    ),
  ),
  rationale: joinSentences(
    'An application cannot start or restart when all its contact points are down.',
    'The driver needs one of them to discover the other nodes.',
    'An application that is already running keeps working.',
  ),
  remedy: joinParagraphs(
    'As contact points, list two or three nodes from different racks of the local datacenter.',
    joinSentences(
      'If the client fails over to another datacenter, also list a node there.',
      'The driver logs a warning about that node, but still works.',
    ),
  ),
  errorMessages: [
    'Could not reach any contact point',
    'You specified … as the local DC, but some contact points are from a different DC',
  ],
  sources: ['Java driver: ContactPoints.merge', 'Java driver: OptionalLocalDcHelper.checkLocalDatacenterCompatibility'],
  appliesTo: 'multi-node',
  invalid: `
#- cluster: 1x3
#- app/application.yml
spring:
  cassandra:
    contact-points: 10.20.1.11
#                   ^^^^^^^^^^ warning[client/fragile-contact-points]: db1
    local-datacenter: dc1
`,
  moreInvalid: [
    `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- app/application.yml
spring:
  cassandra:
    contact-points: 10.20.2.11,10.20.2.12
#                   ^^^^^^^^^^ warning[client/fragile-contact-points]: dc2
    local-datacenter: dc1
`,
    `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- app/application.conf
datastax-java-driver {
  basic.contact-points = ["10.20.1.11:9042", "10.20.1.12:9042"]
#                          ^^^^^^^^^^^^^^^ info[client/fragile-contact-points]: fail over
  basic.session-keyspace = shop
  basic.load-balancing-policy.local-datacenter = dc1
  basic.request.consistency = TWO
  advanced.load-balancing-policy.dc-failover.max-nodes-per-remote-dc = 2
}
`,
  ],
  valid: { replace: 'contact-points: 10.20.1.11', with: 'contact-points: 10.20.1.11,10.20.1.12' },
  fixed: { replace: 'contact-points: 10.20.1.11', with: 'contact-points: 10.20.1.11,10.20.1.12,10.20.1.13' },
  check: cluster => checkClients(cluster, checkContactPoints),
})

function* checkContactPoints({ cluster, client, name }: ClientSubject): Generator<ClientViolation> {
  const { contactPoints, span, profiles } = client
  const isResolved = contactPoints.every(point => findContactNodes(cluster.nodes, client, point).length > 0)
  if (client.hasUnknownContactPoints || client.usesPublishedPorts || client.isSetupJob || !isResolved) return

  const nodes = listContactNodes(cluster.nodes, client)
  const [local, second] = listLocalDatacenters(cluster, client, profiles[0])
  const contacted = listContactDatacenters(cluster, client)
  const isLocated =
    local !== undefined && second === undefined && nodes.every(node => node.location.datacenter.kind === 'known')

  const spare =
    cluster.datacenters.find(datacenter => datacenter.name === local)?.nodes.filter(node => !nodes.includes(node)) ?? []
  const fixes = () => createContactPointFixes(cluster, client, spare.slice(0, 2))

  if (isLocated && !contacted.includes(local))
    yield {
      span,
      effect: 'breaks-later',
      basis: [...contactPoints, profiles[0].loadBalancing.localDatacenter],
      headline: text`${name} has no contact point in its local datacenter ${local}`,
      detail: joinSentences(
        `It has contact points only in ${formatDatacenters(contacted)},`,
        'and will not start while those nodes are down or unreachable.',
      ),
      help: text`Add [node|nodes] ${spare.slice(0, 2)} to the contact points, or correct the local datacenter`,
      fixes,
    }
  else if (nodes.length === 1 && spare.length > 0)
    yield {
      span,
      effect: 'breaks-later',
      basis: contactPoints,
      headline: text`${name} will not start while its only contact point, node ${nodes[0]}, is down`,
      help: text`Add [node|nodes] ${spare.slice(0, 2)} to the contact points`,
      fixes,
    }
  else if (isLocated && contacted.length === 1 && listFailoverDatacenters(cluster, client, profiles[0]).length > 0)
    yield {
      span,
      effect: 'informs',
      headline: text`${name} can fail over, but all its contact points are in datacenter ${local}`,
      detail: `If the application restarts during an outage of ${local}, it will not connect.`,
      help: 'Add a contact point in another datacenter',
    }
}

/** Adds nodes after the last contact point, named and written like it. */
function createContactPointFixes(cluster: Cluster, client: Client, nodes: readonly Node[]): readonly Fix[] {
  const last = client.contactPoints.at(-1)
  if (!last || last.unlessVariable !== undefined || client.format === 'code') return []
  const written = getSpanText(last.span)
  const hosts = nodes.flatMap(node => {
    const host = getEquivalentHost(last.host, node)
    return host && findContactNodes(cluster.nodes, client, { ...last, host })[0] === node ? host : []
  })
  const isPlain = written.toLowerCase().startsWith(last.host) && ![last.host, ...hosts].some(host => host.includes(':'))
  if (hosts.length === 0 || !isPlain) return []
  const edit = appendItems(
    last.span,
    hosts.map(host => host + written.slice(last.host.length)),
    client.format,
  )
  return edit ? [{ title: msg`Add ${hosts} to the contact points`, safe: false, edits: [edit] }] : []
}

/** Extends a list in block or flow style, or a comma-separated string. */
function appendItems(span: Span, items: readonly string[], format: Client['format']): TextEdit | undefined {
  const { file, start, end } = span
  const before = file.text.slice(file.text.lastIndexOf('\n', start) + 1, start)
  const quote = /["']$/.exec(before)?.[0] ?? ''
  const insert = (offset: number, newText: string): TextEdit => ({ span: createSpan(file, offset, offset), newText })
  if (/^ *- ["']?$/.test(before)) return insertLinesBelow(span, ...items.map(item => before + item + quote))
  // In an indexed key such as `contact-points[0]`, the value is a single item.
  if (before.includes(']')) return undefined

  const startsItem = (text: string) => ['[', ','].includes(text.trimEnd().at(-1) ?? '')
  if (format === 'hocon' || (quote !== '' && startsItem(before.slice(0, -1))))
    return quote !== '' && file.text[end] === quote
      ? insert(end + 1, items.map(item => `, ${quote}${item}${quote}`).join(''))
      : undefined
  if (/_\d+_?[=:]/.test(before) || before.trim() === quote) return undefined

  // In `{ KEY: a }` and `[KEY=a]`, a comma would end the value. In `[a]` and `${KEY:-a}`, it does what is wanted.
  const addition = items.map(item => `,${item}`).join('')
  const head = before.slice(Math.max(...[' ', '[', '{', ','].map(separator => before.lastIndexOf(separator))) + 1)
  const beforeValue = before.slice(0, before.length - head.length)
  if (!isInFlowCollection(span) || (head === '' && startsItem(before)) || beforeValue.endsWith('${'))
    return insert(end, addition)
  const value = createSpan(file, start - head.length, end)
  return replaceSpan(value, `"${getSpanText(value)}${addition}"`)
}
