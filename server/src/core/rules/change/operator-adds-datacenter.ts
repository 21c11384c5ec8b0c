import { isLocalLevel } from '../../analysis/requests/consistency-level.ts'
import type { ChangedCluster } from '../../changes/comparison.ts'
import type { ManagedDatacenter } from '../../changes/deployment/match-operators.ts'
import { listOperatorChanges } from '../../changes/deployment/operator-changes.ts'
import { assessWrittenChange } from '../../changes/safe-replication.ts'
import { describeEmptyDatacenter, listSafetyConditions } from '../../changes/safety-conditions.ts'
import { bulletList, code, joinParagraphs, msg } from '../../format/message-template.ts'
import { getWorkloads } from '../../model/client/workload.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { authKeyspaceName } from '../../model/keyspace/logins.ts'
import { defineRule, type FindingEffect, type ViolationText } from '../rule.ts'
import { toAdvised } from '../shared/replication-advice.ts'
import { locateOperatorChange } from './locate-operator-change.ts'

const annotation = code('k8ssandra.io/dc-replication')

export default defineRule({
  id: 'change/operator-adds-datacenter',
  scope: 'change',
  effects: ['informs', 'breaks-later'],
  certainty: 'proven',
  title: 'new datacenter in a K8ssandraCluster',
  description: joinParagraphs(
    'Reports a datacenter that is added to an existing K8ssandraCluster. The finding is a warning in two cases:',
    bulletList(
      `The annotation ${annotation} is present, but a keyspace is missing from it.`,
      'Reads may use the new, empty replicas, for example at QUORUM.',
    ),
  ),
  rationale: joinParagraphs(
    'By default, K8ssandra replicates only the system keyspaces to a new datacenter.',
    `To replicate your own keyspaces too, list them all in the annotation ${annotation}. K8ssandra then adds the ` +
      'datacenter to their replication and copies their data to it. If a keyspace is missing from the list, ' +
      'K8ssandra stops with an error.',
  ),
  remedy: joinParagraphs(
    `Add the annotation ${annotation} to the K8ssandraCluster in the same edit as the datacenter. In the ` +
      'annotation, set a replication factor for every keyspace. Example for datacenter west with keyspaces `shop` ' +
      'and `audit`: `{"west": {"shop": 3, "audit": 0}}`.',
    'Until the rebuild is done, keep the clients in the old datacenters, with LOCAL_QUORUM or LOCAL_ONE.',
  ),
  errorMessages: ['the k8ssandra.io/dc-replication annotation must include all user keyspaces for each specified DC'],
  sources: ['k8ssandra-operator: updateUserKeyspacesReplication, reconcileDcRebuild'],
  invalid: `
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'east': 3};
CREATE KEYSPACE audit WITH replication = {'class': 'NetworkTopologyStrategy', 'east': 3};
#- cluster.yaml
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: { name: orders }
spec: { cassandra: { serverVersion: 4.1.8, datacenters: [{ metadata: { name: east }, size: 3 }] } }
#- edit
#- cluster.yaml
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata:
  name: orders
  annotations:
    k8ssandra.io/dc-replication: '{"west": {"shop": 3}}'
#                                ^^^^^^^^^^^^^^^^^^^^^^^ warning[change/operator-adds-datacenter]: audit
spec:
  cassandra:
    serverVersion: 4.1.8
    datacenters: [{ metadata: { name: east }, size: 3 }, { metadata: { name: west }, size: 3 }]
`,
  moreInvalid: [
    `
#- cluster.yaml
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: { name: orders }
spec: { cassandra: { serverVersion: 4.1.8, datacenters: [{ metadata: { name: east }, size: 3 }] } }
#- edit
#- cluster.yaml
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: { name: orders }
spec:
  cassandra:
    serverVersion: 4.1.8
    datacenters:
      - { metadata: { name: east }, size: 3 }
      - { metadata: { name: west }, size: 3 }
#                           ^^^^ info[change/operator-adds-datacenter]: only the system keyspaces
`,
  ],
  valid: `
#- cluster.yaml
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: { name: orders }
spec: { cassandra: { serverVersion: 4.1.8, datacenters: [{ metadata: { name: east }, size: 3 }] } }
#- edit
#- cluster.yaml
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: { name: orders }
spec: { cassandra: { serverVersion: 4.1.8, datacenters: [{ metadata: { name: east }, size: 6 }] } }
`,
  *check(change) {
    for (const addition of listOperatorChanges(change)) {
      if (addition.outcome !== 'datacenter-added') continue
      const datacenter = addition.datacenter.after
      yield {
        ...locateOperatorChange(change, addition),
        span: datacenter.requestedReplication?.span ?? addition.span,
        relatedEntities: datacenter.nodes,
        ...describeAddition(change, datacenter),
      }
    }
  },
})

function describeAddition(
  { after: cluster }: ChangedCluster,
  { datacenter, requestedReplication }: ManagedDatacenter,
): ViolationText & { readonly effect: FindingEffect } {
  if (!requestedReplication)
    return {
      effect: 'informs',
      headline: `K8ssandra will replicate only the system keyspaces to the new datacenter ${datacenter}`,
      help: `To include your own keyspaces, list them all in the annotation ${annotation} in this same edit`,
    }

  const keyspaces = cluster.keyspaces.filter(({ isSystem }) => !isSystem)
  const missing = keyspaces.filter(({ name }) => !requestedReplication.value.has(name))
  if (missing.length > 0)
    return {
      effect: 'breaks-later',
      headline: msg`K8ssandra will not rebuild datacenter ${datacenter}, because its annotation leaves out [keyspace|keyspaces] ${missing}`,
      detail: `It will stop with an error. Replication factor 0 is valid for a keyspace that needs no replicas in ${datacenter}.`,
      help: `List every keyspace in the annotation ${annotation}`,
    }

  const replicated = [...requestedReplication.value].flatMap(([name, rf]) => (rf > 0 ? name : []))
  const level = keyspaces
    .filter(({ name }) => replicated.includes(name))
    .flatMap(keyspace => getWorkloads(keyspace).flatMap(({ uses }) => uses))
    .find(
      ({ level, kinds }) =>
        kinds.includes('read') && !isLocalLevel(level) && level !== 'EACH_QUORUM' && level !== 'ALL',
    )?.level

  const targets = replicated.length > 0 ? msg`[keyspace|keyspaces] ${replicated}` : 'the system keyspaces'
  const steps = `K8ssandra will start datacenter ${datacenter}, add it to ${targets}, and rebuild its nodes`
  const help = adviseOnRebuild(keyspaces, datacenter, requestedReplication.value)
  if (level === undefined) return { effect: 'informs', headline: steps, help }

  return {
    effect: 'breaks-later',
    headline: `Reads at ${level} may miss data until datacenter ${datacenter} is rebuilt`,
    detail: `${steps}.`,
    help,
  }
}

function adviseOnRebuild(
  keyspaces: readonly Keyspace[],
  datacenter: string,
  rfByKeyspace: ReadonlyMap<string, number>,
): string {
  const safeties = keyspaces.map(toAdvised).flatMap(subject => {
    const rf = rfByKeyspace.get(subject.keyspace)
    if (!rf || typeof subject.from === 'number') return []

    // The script may already name the new datacenter.
    const from = new Map([...subject.from].filter(([name]) => name !== datacenter))
    return assessWrittenChange({
      ...subject,
      from,
      to: new Map([...from, [datacenter, rf]]),
      isEdited: true,
      rebuild: 'operator',
    })
  })
  if (safeties.length > 0) return listSafetyConditions(safeties).join('. ')

  // Whatever the scripts show, the roles are rebuilt.
  return describeEmptyDatacenter(datacenter, [
    { keyspace: authKeyspaceName, rebuild: 'operator', rebuildSource: undefined },
  ])
}
