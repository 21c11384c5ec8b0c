import { unique } from '../../collections/lists.ts'
import { code, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { type Client, getDriver, isStated } from '../../model/client/client.ts'
import { canFailOver, listContactDatacenters } from '../../model/client/client-routing.ts'
import { type Cluster, hasShownNodes } from '../../model/cluster/cluster.ts'
import { needsAssumedNodes } from '../../model/cluster/complete-cluster.ts'
import { isClusterComplete } from '../../model/cluster/knowledge.ts'
import { listUnmatchedDatacenters } from '../../model/cluster/map-datacenters.ts'
import { getPreparation } from '../../model/cluster/prepared-cluster.ts'
import { datacenterEntity } from '../../model/entity.ts'
import { listMapDatacenters } from '../../model/keyspace/map-replicas.ts'
import { dirName, isInFolder } from '../../source/source-file.ts'
import { findIntendedName, findNearMiss } from '../../strings/closest-name.ts'
import { defineRule, type Fix } from '../rule.ts'
import {
  type ClientViolation,
  checkProfiles,
  createValueFix,
  type ProfileSubject,
  unlessSetInCode,
} from '../shared/client-checks.ts'
import { supersededByLocationName } from '../shared/supersessions.ts'
import { formatDatacenters } from '../shared/workload-findings.ts'

export default defineRule({
  id: 'client/unknown-datacenter',
  scope: 'cluster',
  effects: ['never-works', 'breaks-later', 'informs'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'repair',
  title: 'missing or unknown local datacenter in a client',
  description: joinParagraphs(
    'Reports a client whose local datacenter is not set, or names a datacenter that has no nodes.',
    'If the files have no nodes, it reports a near miss of a datacenter in the replication of the keyspace.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      'If the local datacenter matches no datacenter, every request fails.',
      'With `dc-failover` in the Java driver, or with a policy of gocql, requests can still succeed.',
      'However, the driver then treats all nodes as remote.',
    ),
    joinSentences(
      'A common mistake is to copy `datacenter1` from an example.',
      'SimpleSnitch uses that name, but your nodes may use another one.',
    ),
  ),
  remedy: joinSentences(
    'Set the local datacenter to that of the nodes near the application.',
    'Use the name that `nodetool status` prints.',
    'The name is case-sensitive.',
  ),
  errorMessages: [
    'No node was available to execute the query',
    'Since you provided explicit contact points, the local DC must be explicitly set',
  ],
  sources: [
    'Java driver: BasicLoadBalancingPolicy.computeNodeDistance',
    'Java driver: MandatoryLocalDcHelper.discoverLocalDc',
  ],
  supersededBy: supersededByLocationName,
  invalid: `
#- cluster: 1x3
#- app/application.yml
spring:
  cassandra:
    contact-points: 10.20.1.11,10.20.1.12
    local-datacenter: datacenter1
#                     ^^^^^^^^^^^ 💡 error[client/unknown-datacenter]: dc1
`,
  moreInvalid: [
    `
#- cluster: 1x3
#- app/application.conf
datastax-java-driver {
  basic.contact-points = ["10.20.1.11:9042", "10.20.1.12:9042"]
  basic.load-balancing-policy.local-datacenter = DC1
#                                                ^^^ 💡 warning[client/unknown-datacenter]: case
  basic.request.consistency = TWO
  advanced.load-balancing-policy.dc-failover.max-nodes-per-remote-dc = 2
}
`,
    `
#- cluster: 1x3
#- app/application.yml
spring:
  cassandra:
    contact-points: 10.20.1.11,10.20.1.12
#                   ^^^^^^^^^^ info[client/unknown-datacenter]: does not set
`,
  ],
  valid: { replace: 'local-datacenter: datacenter1', with: 'local-datacenter: dc1' },
  check: cluster => checkProfiles(cluster, checkLocalDatacenter),
})

const getOption = ({ driver }: Client): string => driver?.datacenterOption ?? 'local-datacenter'

function* checkMissingDatacenter({ cluster, client, profile, name }: ProfileSubject): Generator<ClientViolation> {
  const { localDatacenter, policy } = profile.loadBalancing
  // The driver takes the datacenter of its own default contact point. Spring Boot passes one explicitly.
  const isInferred = client.contactPoints.length === 0 && client.format !== 'spring'
  if (localDatacenter.kind !== 'absent' || policy !== 'default' || isInferred || !hasShownNodes(cluster)) return
  // A session in the code of the same module may be the only one, and is checked as a client of its own.
  const isBeside = ({ codeFile }: Client) => codeFile && isInFolder(codeFile.path, dirName(client.application!))
  if (
    client.format === 'spring' &&
    client.application &&
    cluster.clients.some(other => other.driver?.family === 'java' && isBeside(other))
  )
    return
  const contacted = listContactDatacenters(cluster, client)
  yield {
    span: client.span,
    effect: 'informs',
    atFirstStart: client.driver ? 'stops' : undefined,
    headline: text`${name} does not set ${getOption(client)}, so ${getDriver(client).name} will not open a session`,
    help: msg`Set ${code(getOption(client))}${contacted.length === 1 && ` to ${code(contacted[0]!)}`}${!client.driver && unlessSetInCode}`,
  }
}

function describeEffect({ client, profile }: ProfileSubject): string {
  if (!canFailOver(profile)) return getDriver(client).wrongDatacenter
  const used = profile.loadBalancing.policy === 'preferring' ? 'those of every datacenter' : 'only a few of them'
  return `The driver will treat all nodes as remote and use ${used}.`
}

/** Beside a schema alone, `datacenter1` is as likely to be meant for a developer's machine. */
function isTypicalMistake(cluster: Cluster, name: string, nearMiss: string | undefined): boolean {
  if (cluster.nodesWithoutDatacenter.length > 0) return false
  return nearMiss !== undefined || (name === 'datacenter1' && !getPreparation(cluster).hasAssumedNodes)
}

function* checkLocalDatacenter(subject: ProfileSubject): Generator<ClientViolation> {
  const { cluster, client, profile, name } = subject
  yield* checkMissingDatacenter(subject)

  const { localDatacenter, policy } = profile.loadBalancing
  const names = cluster.datacenters.map(datacenter => datacenter.name as string)
  const contacted = listContactDatacenters(cluster, client)
  if (localDatacenter.kind !== 'known' || !localDatacenter.span || policy === 'custom' || names.length === 0) return
  const { value, span } = localDatacenter
  if (names.includes(value)) return

  // If the files show only some nodes, a replication map that has the name is evidence that the datacenter exists,
  // unless the map's name looks like a mistake too.
  if (
    needsAssumedNodes(cluster) &&
    cluster.keyspaces.some(keyspace => listMapDatacenters(keyspace).includes(value)) &&
    !listUnmatchedDatacenters(cluster).some(({ name }) => name === value)
  )
    return

  const sameLetters = names.find(other => other.toLowerCase() === value.trim().toLowerCase())
  // The name may be that of nodes outside the workspace, unless it is a typical mistake.
  const isComplete = isClusterComplete(cluster)
  const nearMiss = getPreparation(cluster).hasAssumedNodes ? findNearMiss(value, names) : sameLetters
  if (!isComplete && !isTypicalMistake(cluster, value, nearMiss)) return

  // The best suggestion is a near miss, then the one datacenter of the contact points or a similar name, and last the
  // only datacenter of the cluster.
  const suggestion =
    nearMiss ??
    (contacted.length === 1 ? contacted[0] : findIntendedName(value, names)) ??
    (contacted.length === 0 && names.length === 1 ? names[0] : undefined)

  const failsOver = canFailOver(profile)
  const target = client.format === 'packaged' ? code(getOption(client)) : 'the local datacenter'
  yield {
    span,
    effect: failsOver || !isComplete ? 'breaks-later' : 'never-works',
    warnsOfOutage: !failsOver,
    basis: [localDatacenter],
    headline: text`${name} uses the ${localDatacenter.unlessVariable === 'framework-version' ? 'default' : 'local'} datacenter "${value}", but no datacenter${isComplete ? '' : ' in these files'} has that name`,
    detail: joinSentences(
      sameLetters !== undefined &&
        joinSentences(
          `The name must match ${code(sameLetters)} exactly,`,
          value === value.trim() ? 'including its case.' : 'without spaces around it.',
        ),
      describeEffect(subject),
    ),
    help:
      suggestion === undefined
        ? `Set ${target} to a name that exists: the cluster has ${formatDatacenters(names)}`
        : `Set ${target} to ${code(suggestion)}`,
    entities: [datacenterEntity(cluster, value)],
    relatedEntities: cluster.datacenters.filter(datacenter => datacenter.name === suggestion),
    fixes: () =>
      suggestion === undefined
        ? []
        : createValueFix(span, value, {
            title: `Set the local datacenter to ${suggestion}`,
            // `--fix --diff` would print the code around the name, which may contain a password.
            safe: sameLetters !== undefined && client.format !== 'code',
            newText: suggestion,
          }).map(fix => (client.format === 'code' ? { ...fix, edits: listEdits(client, suggestion) } : fix)),
  }
}

/** Code may name its datacenter several times, as in a policy and in a host filter. */
function listEdits({ profiles }: Client, newText: string): Fix['edits'] {
  const spans = profiles
    .map(({ loadBalancing }) => loadBalancing.localDatacenter)
    .filter(isStated)
    .map(({ span }) => span)
  return unique(spans).map(span => ({ span, newText }))
}
