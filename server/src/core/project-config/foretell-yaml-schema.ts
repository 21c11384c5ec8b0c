/**
 * The schema of foretell.yaml. It is the single source for validation, for the JSON Schema that editors use, and for
 * the description of each key.
 */

import * as z from 'zod/mini'
import { consistencyLevels } from '../analysis/requests/consistency-level.ts'
import { parseCassandraVersion } from '../catalog/cassandra-version.ts'
import { allVersionSeries } from '../catalog/versions/version-series.ts'
import { joinSentences } from '../format/message-template.ts'
import { dataRatePattern, dataSizePattern, datePattern, durationPattern } from './foretell-yaml-values.ts'
import { validatePathPattern } from './path-pattern.ts'
import { statedNodes, statedRacks, statedReplication } from './stated-schema.ts'

const describe = (text: string) => z.describe(text)

const optional = <T extends z.ZodMiniType>(type: T, ...description: readonly string[]) =>
  z.optional(type.check(describe(joinSentences(...description))))

/** Marks a key that stays valid, but that completion does not offer. */
const withoutEffect = z.meta({ deprecated: true, description: 'Has no effect.' })

const cassandraVersion = z.union([z.string(), z.number()], 'a Cassandra version such as "4.1" or "5.0.3"').check(
  z.refine(
    value =>
      /^v?\d+\.\d+(?:\.\d+)?(?:-\w+)?$/.test(String(value)) && parseCassandraVersion(String(value)) !== undefined,
    `version ${allVersionSeries.slice(0, -1).join(', ')} or ${allVersionSeries.at(-1)} (the patch is optional)`,
  ),
  describe('The Cassandra version, such as "5.0" or "4.1.10".'),
)
const toolsVersion = z
  .union([z.string(), z.number()], 'a version such as "1.0.20210914"')
  .check(describe('The version of wireguard-tools.'))
const duration = z
  .string('a duration such as 80ms, 6h or 7d')
  .check(z.regex(durationPattern, 'a duration such as 80ms, 6h or 7d'))
const size = z.string('a size such as 64GiB').check(z.regex(dataSizePattern, 'a size such as 64GiB'))
const rate = z.string('a rate such as 1Gbit/s').check(z.regex(dataRatePattern, 'a rate such as 1Gbit/s'))
const stringList = z.array(z.string('a string'), 'a list')
const text = z.string('a string')
/** A relative path inside the project. Checking an untrusted repository must not read files outside it. */
const projectPath = text.check(
  z.regex(
    /^(?![/\\]|[A-Za-z]:)(?!(?:.*[/\\])?\.\.(?:[/\\]|$)).+$/,
    'a relative path inside the folder of this file, without ".."',
  ),
)
/** A relative path that may leave the folder. The host checks that it stays inside the repository. */
const repositoryPath = text.check(z.regex(/^(?![/\\]|[A-Za-z]:).+$/, 'a relative path inside the repository'))
/** A list of path patterns that may use the given names in braces. */
const patterns = (...names: string[]) =>
  z.array(
    z.string('a pattern').check(context => {
      const problem = validatePathPattern(context.value, names)
      if (problem !== undefined) context.issues.push({ code: 'custom', message: problem, input: context.value })
    }),
    'a list of patterns',
  )
const booleanValue = z.boolean('true or false')
const positiveInteger = z.number('an integer').check(z.int('an integer'), z.positive('a number greater than 0'))
const perSecond = z.number('a number of requests per second').check(z.positive('a number greater than 0'))
const mtu = z
  .number('an MTU in bytes')
  .check(
    z.int('an integer number of bytes'),
    z.minimum(576, 'an MTU of at least 576 bytes'),
    z.maximum(65535, 'an MTU of at most 65535 bytes'),
  )
const state = z
  .enum(['new', 'joining'], 'new or joining')
  .check(describe('Marks a node or datacenter that is not yet, or only just, part of the ring.'))
const levels = [...consistencyLevels, 'NODE_LOCAL'] as const
const levelEnum = (allowed: readonly string[]) =>
  z.enum(allowed as [string, ...string[]], `a consistency level (${allowed.join(', ')})`)
const recordByName = <T extends z.ZodMiniType>(value: T, example: string) =>
  z.record(z.string(), value, `a mapping by name, such as { ${example} }`)

const node = z.strictObject(
  {
    files: optional(patterns(), 'Glob patterns for the files that belong to this node, relative to this file.'),
    address: optional(text, 'The address that other nodes use to connect to this node.'),
    datacenter: optional(text, 'The datacenter of this node, if no configuration file sets it.'),
    rack: optional(text, 'The rack of this node, if no configuration file sets it.'),
    zone: optional(text, 'The availability zone of this node, if no manifest sets it.'),
    cluster: optional(text, 'The name of the cluster that this node belongs to.'),
    memory: optional(size, 'The memory (RAM) of the machine.'),
    disk: optional(size, 'The size of the data volume of this node, if it differs from the rest of its datacenter.'),
    cores: optional(positiveInteger, 'The number of CPU cores of the machine.'),
    java: optional(positiveInteger, 'The major version of Java, such as 11.'),
    volumes: optional(
      z.record(z.string(), z.string('a volume name'), 'a mapping from directories to volumes'),
      'Maps each directory to the disk volume that it is on.',
    ),
    tokens: optional(
      projectPath,
      'A file with the tokens of this node, or with the output of `nodetool ring` or `nodetool info -T`.',
      'The path is relative to this file.',
    ),
    gateway: z.optional(booleanValue.check(withoutEffect)),
    state: z.optional(state),
    cassandra: z.optional(cassandraVersion),
    wireguardTools: z.optional(toolsVersion),
  },
  'a mapping such as { address: 10.0.0.1, datacenter: east, rack: a }',
)

const datacenter = z.strictObject(
  {
    nodes: optional(statedNodes, 'All nodes of this datacenter: their number, or a list of names or addresses.'),
    racks: optional(
      statedRacks,
      'The number of racks that `nodes` are spread over evenly, or the nodes of each rack: `{ a: [db1, db2], b: 2 }`.',
    ),
    role: optional(
      z.enum(['operational', 'analytics', 'search'], 'operational, analytics or search'),
      'The kind of workload that this datacenter serves.',
    ),
    state: z.optional(state),
    cassandra: z.optional(cassandraVersion.check(withoutEffect)),
    memory: optional(size, 'The memory (RAM) of each machine in this datacenter.'),
    cores: optional(positiveInteger, 'The number of CPU cores of each machine in this datacenter.'),
    load: optional(
      size,
      'The compressed size of the data on one node, as in the Load column of `nodetool status`.',
      'It is used to estimate streaming times and disk space.',
    ),
    disk: optional(
      size,
      'The size of the data volume of one node. It takes precedence over a volume claim.',
      'With the load, it shows whether the data fits after a decommission or with a higher replication factor.',
    ),
    capacity: optional(
      z.strictObject(
        {
          readsPerSecond: optional(perSecond, 'The reads per second that one node can sustain.'),
          writesPerSecond: z.optional(perSecond.check(withoutEffect)),
        },
        'a mapping with readsPerSecond',
      ),
      'The request rate that one node can serve within your latency goal. No file or metric shows it,',
      'so measure it with a load test, such as cassandra-easy-stress.',
    ),
    windows: optional(
      z.strictObject(
        {
          rebuild: optional(duration, 'The time limit for `nodetool rebuild` of all nodes in this datacenter.'),
          replace: optional(duration, 'The time limit for replacing a dead node.'),
        },
        'a mapping with rebuild or replace',
      ),
      'Time limits for maintenance in this datacenter.',
    ),
  },
  'a mapping such as { nodes: 6, racks: 3 }',
)

const link = z.strictObject(
  {
    between: z
      .tuple([text, text], 'two datacenters, such as [dc1, dc2]')
      .check(describe('The two datacenters that this link connects.')),
    roundTrip: optional(duration, 'The round-trip time of this link. Measure it with `ping` between nodes.'),
    rate: optional(rate, 'The bandwidth in one direction. Measure it with `iperf3` outside the tunnel.'),
    mtu: optional(mtu, 'The MTU of this link, in bytes.'),
  },
  'a mapping of link settings',
)

const workload = z.strictObject(
  {
    keyspace: text.check(describe('The keyspace that this workload reads and writes.')),
    // Levels that the server rejects for reads or writes are accepted here, and reported by rules.
    read: optional(levelEnum(levels), 'The consistency level of reads.'),
    write: optional(levelEnum(levels), 'The consistency level of writes.'),
    serial: optional(
      levelEnum(['SERIAL', 'LOCAL_SERIAL']),
      'The serial consistency level of lightweight transactions (`IF …`).',
    ),
    strong: optional(
      z.literal([true, 'local', false], 'true, local or false'),
      'Whether reads must see the latest write to the keyspace: from anywhere (`true`), or from their own datacenter (`local`).',
    ),
    clients: optional(stringList, 'The datacenters that the clients are in.'),
    failover: optional(stringList, 'The datacenters that clients fail over to when their local datacenter is down.'),
    failoverWhen: optional(
      z.enum(['down', 'unavailable']),
      'When clients fail over: if their datacenter has no live node (`down`, the default), or also if a request is `unavailable` there.',
    ),
    writesPerSecond: optional(
      perSecond,
      'The total writes per second of all clients of this workload.',
      'Sum OneMinuteRate of the ClientRequest metric Latency, scope Write, over all nodes.',
    ),
    readsPerSecond: optional(
      perSecond,
      'The total reads per second of all clients of this workload.',
      'Sum OneMinuteRate of the ClientRequest metric Latency, scope Read, over all nodes.',
    ),
    meanWriteSize: optional(
      size,
      'The mean serialized size of one write, such as 400B.',
      'Since Cassandra 4.0, use the mean of the ClientRequest metric MutationSizeHistogram, scope Write.',
    ),
  },
  'a mapping such as { keyspace: shop, read: ONE, write: QUORUM }',
)

const keyspace = z.strictObject(
  {
    replication: statedReplication.check(
      describe('The RF of each datacenter, such as `{ east: 3, west: 3 }`, or `SimpleStrategy:3`.'),
    ),
  },
  'a mapping such as { replication: { east: 3 } }',
)

/** These can stand at the top level and under a cluster. */
const statedFacts = {
  keyspaces: optional(
    recordByName(keyspace, 'shop: { replication: { east: 3 } }'),
    'The replication of each keyspace that no script shows, by name.',
  ),
  authentication: optional(booleanValue, 'Whether clients must log in, if no cassandra.yaml shows it.'),
}

const cluster = z.strictObject(
  {
    cassandra: z.optional(cassandraVersion),
    schemas: optional(
      patterns(),
      'The CQL scripts that run on this cluster: files, folders or glob patterns, relative to this file.',
    ),
    datacenters: optional(
      recordByName(datacenter, 'east: { nodes: 6, racks: 3 }'),
      'Facts about the datacenters of this cluster alone. Each replaces the same top-level fact.',
    ),
    ...statedFacts,
    workloads: optional(
      z.array(workload, 'a list such as [{ keyspace: shop, read: ONE, write: QUORUM }]'),
      'The workloads of this cluster alone. They replace the top-level workloads of the same keyspace.',
    ),
    assertions: optional(stringList, 'Assertions about this cluster alone, in addition to the top-level ones.'),
  },
  'a mapping of cluster settings',
)

const suppression = z.strictObject(
  {
    rule: text.check(describe('A rule id, or a group of rules such as `seeds/*`.')),
    entity: optional(
      text,
      'Limits the suppression to one node, datacenter, keyspace, setting or other entity, by name.',
    ),
    until: z.optional(
      z
        .string('a date such as 2027-01-31')
        .check(
          z.regex(datePattern, 'a date such as 2027-01-31'),
          describe('The last day on which the suppression applies.'),
        ),
    ),
    reason: optional(text, 'Why the finding is acceptable.'),
  },
  'a mapping of suppression settings',
)

export const foretellYamlSchema = z.strictObject(
  {
    cassandra: z.optional(cassandraVersion),
    upgradeTo: optional(cassandraVersion, 'The Cassandra version that you plan to upgrade to.'),
    java: optional(positiveInteger, 'The major version of Java, such as 11.'),
    memory: optional(size, 'The memory (RAM) of each machine, unless its datacenter or node states another.'),
    cores: optional(
      positiveInteger,
      'The number of CPU cores of each machine, unless its datacenter or node states another.',
    ),
    wireguardTools: z.optional(toolsVersion),
    clusters: optional(
      recordByName(cluster, 'prod: { cassandra: "5.0" }'),
      'Facts about each cluster that its configuration files do not contain, by cluster_name.',
    ),
    datacenters: optional(
      recordByName(datacenter, 'east: { nodes: 6, racks: 3 }'),
      'Facts about each datacenter that the configuration files do not contain, by name.',
    ),
    nodes: optional(
      recordByName(node, 'db1: { address: 10.0.0.1, datacenter: east, rack: a }'),
      'Facts about each node that its configuration files do not contain, by name.',
    ),
    ...statedFacts,
    layout: optional(
      patterns('datacenter', 'node'),
      'Path patterns that give the datacenter and node of a file, such as `{datacenter}/{node}/**`.',
    ),
    exclude: optional(patterns(), 'Glob patterns for files to ignore, relative to this file.'),
    network: optional(
      z.strictObject(
        {
          underlayMtu: optional(mtu, 'The MTU of the network that carries the tunnels, in bytes.'),
          links: optional(z.array(link, 'a list of links'), 'The network links between datacenters.'),
          localRoundTrip: optional(
            duration,
            'The round-trip time within a datacenter. Measure it with `ping` between nodes.',
          ),
        },
        'a mapping of network settings',
      ),
      'The underlying network that connects the nodes and carries any tunnels.',
    ),
    workloads: optional(
      z.array(workload, 'a list such as [{ keyspace: shop, read: ONE, write: QUORUM }]'),
      'How clients use each keyspace: their datacenters, consistency levels and request rates.',
    ),
    longestOutage: optional(duration, 'The longest outage that the cluster must survive without needing a repair.'),
    repair: optional(
      z.strictObject(
        {
          interval: optional(duration, 'The interval in which every table is repaired once.'),
          windows: optional(
            z.record(z.string(), z.string('a window such as Sat 02:00-06:00'), 'a mapping from datacenters to windows'),
            'The repair window of each datacenter, such as `Sat 02:00-06:00`.',
          ),
          throughput: optional(
            rate,
            'The rate at which one node validates data. Divide its load by the time that a full repair',
            'spends in validation (see Validation in `nodetool compactionstats`).',
          ),
        },
        'a mapping of repair settings',
      ),
      'The repair schedule.',
    ),
    clockSkew: optional(
      duration,
      'The largest difference between the clocks of two nodes, such as the limit of your alert.',
    ),
    assertions: optional(
      stringList,
      'Assertions that are checked in the editor and in CI. Examples:',
      '`shop LOCAL_QUORUM from dc1 survives any 1 rack`, `shop survives any 1 datacenter for 6h`,',
      '`every keyspace survives any 1 rack and any 1 gateway`,',
      '`every datacenter reaches every other without any 1 gateway`, `shop LOCAL_QUORUM from dc1 stays local`,',
      '`customers is stored only in paris and milan`,',
      '`hints of a 2h loss of dc2 are delivered within 6h`, `dc3 rebuilds within 1d`.',
      'The declared values can show that the last two fail, but never prove that they pass.',
    ),
    rules: optional(
      z.record(
        z.string(),
        z.enum(['off', 'error', 'warning', 'info', 'hint'], '"off", error, warning, info or hint'),
        'a mapping from rule ids to severities',
      ),
      'Sets the severity of a rule, or disables the rule with "off".',
    ),
    suppress: optional(z.array(suppression, 'a list of suppressions'), 'Known findings to hide, by rule and entity.'),
    baseline: optional(repositoryPath, 'The baseline file, which lists known findings to hide.'),
  },
  'a mapping',
)

export type ForetellYaml = z.output<typeof foretellYamlSchema>

/** Returns the JSON Schema (draft 2020-12) of foretell.yaml. */
export function createForetellJsonSchema(): unknown {
  const schema = z.toJSONSchema(foretellYamlSchema, { io: 'input', unrepresentable: 'any', override: acceptAnyCase })
  return { title: 'foretell.yaml', ...schema }
}

/** Consistency levels are not case-sensitive. Editors complete the `examples`, so those are only in upper case. */
function acceptAnyCase({ jsonSchema }: { readonly jsonSchema: z.core.JSONSchema.BaseSchema }): void {
  const names = jsonSchema.enum
  if (!names?.includes('LOCAL_SERIAL')) return
  const pattern = names.join('|').replace(/[A-Z]/g, letter => `[${letter}${letter.toLowerCase()}]`)
  Object.assign(jsonSchema, { enum: undefined, examples: names, pattern: `^(?:${pattern})$` })
}
