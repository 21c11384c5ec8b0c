/**
 * The schema of foretell.yaml. It is the single source for validation, for the JSON Schema that editors use, and for
 * the description of each key.
 */

import * as z from 'zod/mini'
import { consistencyLevels } from '../../analysis/requests/consistency-level.ts'
import { parseCassandraVersion } from '../../catalog/cassandra-version.ts'
import { allVersionSeries } from '../../catalog/versions/version-series.ts'
import { joinSentences } from '../../format/message-template.ts'
import { dataRatePattern, dataSizePattern, datePattern, durationPattern } from './foretell-yaml-values.ts'
import { validatePathPattern } from './path-pattern.ts'

const describe = (text: string) => z.describe(text)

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
const recordByName = <T extends z.ZodMiniType>(value: T) =>
  z.record(z.string(), value, 'a mapping from names to their settings')

const node = z.strictObject(
  {
    files: z.optional(
      patterns().check(describe('Glob patterns for the files that belong to this node, relative to this file.')),
    ),
    address: z.optional(text.check(describe('The address that other nodes use to connect to this node.'))),
    datacenter: z.optional(text.check(describe('The datacenter of this node, if no configuration file sets it.'))),
    rack: z.optional(text.check(describe('The rack of this node, if no configuration file sets it.'))),
    zone: z.optional(text.check(describe('The availability zone of this node, if no manifest sets it.'))),
    cluster: z.optional(text.check(describe('The name of the cluster that this node belongs to.'))),
    memory: z.optional(size.check(describe('The memory (RAM) of the machine.'))),
    cores: z.optional(positiveInteger.check(describe('The number of CPU cores of the machine.'))),
    java: z.optional(positiveInteger.check(describe('The major version of Java, such as 11.'))),
    volumes: z.optional(
      z
        .record(z.string(), z.string('a volume name'), 'a mapping from directories to volumes')
        .check(describe('Maps each directory to the disk volume that it is on.')),
    ),
    tokens: z.optional(
      projectPath.check(
        describe(
          joinSentences(
            'A file with the tokens of this node, or with the output of `nodetool ring` or `nodetool info -T`.',
            'The path is relative to this file.',
          ),
        ),
      ),
    ),
    gateway: z.optional(booleanValue.check(withoutEffect)),
    state: z.optional(state),
    cassandra: z.optional(cassandraVersion),
    wireguardTools: z.optional(toolsVersion),
  },
  'a mapping of node settings',
)

const datacenter = z.strictObject(
  {
    role: z.optional(
      z
        .enum(['operational', 'analytics', 'search'], 'operational, analytics or search')
        .check(describe('The kind of workload that this datacenter serves.')),
    ),
    state: z.optional(state),
    cassandra: z.optional(cassandraVersion.check(withoutEffect)),
    load: z.optional(
      size.check(
        describe(
          joinSentences(
            'The compressed size of the data on one node, as in the Load column of `nodetool status`.',
            'It is used to estimate streaming times.',
          ),
        ),
      ),
    ),
    capacity: z.optional(
      z
        .strictObject(
          {
            readsPerSecond: z.optional(perSecond.check(describe('The reads per second that one node can sustain.'))),
            writesPerSecond: z.optional(perSecond.check(withoutEffect)),
          },
          'a mapping with readsPerSecond',
        )
        .check(
          describe(
            joinSentences(
              'The request rate that one node can serve within your latency goal. No file or metric shows it,',
              'so measure it with a load test, such as cassandra-easy-stress.',
            ),
          ),
        ),
    ),
    windows: z.optional(
      z
        .strictObject(
          {
            rebuild: z.optional(
              duration.check(describe('The time limit for `nodetool rebuild` of all nodes in this datacenter.')),
            ),
            replace: z.optional(duration.check(describe('The time limit for replacing a dead node.'))),
          },
          'a mapping with rebuild or replace',
        )
        .check(describe('Time limits for maintenance in this datacenter.')),
    ),
  },
  'a mapping of datacenter settings',
)

const link = z.strictObject(
  {
    between: z
      .tuple([text, text], 'two datacenters, such as [dc1, dc2]')
      .check(describe('The two datacenters that this link connects.')),
    roundTrip: z.optional(
      duration.check(describe('The round-trip time of this link. Measure it with `ping` between nodes.')),
    ),
    rate: z.optional(
      rate.check(describe('The bandwidth in one direction. Measure it with `iperf3` outside the tunnel.')),
    ),
    mtu: z.optional(mtu.check(describe('The MTU of this link, in bytes.'))),
  },
  'a mapping of link settings',
)

const workload = z.strictObject(
  {
    keyspace: text.check(describe('The keyspace that this workload reads and writes.')),
    // Levels that the server rejects for reads or writes are accepted here, and reported by rules.
    read: z.optional(levelEnum(levels).check(describe('The consistency level of reads.'))),
    write: z.optional(levelEnum(levels).check(describe('The consistency level of writes.'))),
    serial: z.optional(
      levelEnum(['SERIAL', 'LOCAL_SERIAL']).check(
        describe('The serial consistency level of lightweight transactions (`IF …`).'),
      ),
    ),
    strong: z.optional(
      z
        .literal([true, 'local', false], 'true, local or false')
        .check(
          describe(
            'Whether reads must see the latest write to the keyspace: from anywhere (`true`), or from their own datacenter (`local`).',
          ),
        ),
    ),
    clients: z.optional(stringList.check(describe('The datacenters that the clients are in.'))),
    failover: z.optional(
      stringList.check(describe('The datacenters that clients fail over to when their local datacenter is down.')),
    ),
    failoverWhen: z.optional(
      z
        .enum(['down', 'unavailable'])
        .check(
          describe(
            'When clients fail over: if their datacenter has no live node (`down`, the default), or also if a request is `unavailable` there.',
          ),
        ),
    ),
    writesPerSecond: z.optional(
      perSecond.check(
        describe(
          joinSentences(
            'The total writes per second of all clients of this workload.',
            'Sum OneMinuteRate of the ClientRequest metric Latency, scope Write, over all nodes.',
          ),
        ),
      ),
    ),
    readsPerSecond: z.optional(
      perSecond.check(
        describe(
          joinSentences(
            'The total reads per second of all clients of this workload.',
            'Sum OneMinuteRate of the ClientRequest metric Latency, scope Read, over all nodes.',
          ),
        ),
      ),
    ),
    meanWriteSize: z.optional(
      size.check(
        describe(
          joinSentences(
            'The mean serialized size of one write, such as 400B.',
            'Since Cassandra 4.0, use the mean of the ClientRequest metric MutationSizeHistogram, scope Write.',
          ),
        ),
      ),
    ),
  },
  'a mapping of workload settings',
)

const suppression = z.strictObject(
  {
    rule: text.check(describe('A rule id, or a group of rules such as `seeds/*`.')),
    entity: z.optional(
      text.check(
        describe('Limits the suppression to one node, datacenter, keyspace, setting or other entity, by name.'),
      ),
    ),
    until: z.optional(
      z
        .string('a date such as 2027-01-31')
        .check(
          z.regex(datePattern, 'a date such as 2027-01-31'),
          describe('The last day on which the suppression applies.'),
        ),
    ),
    reason: z.optional(text.check(describe('Why the finding is acceptable.'))),
  },
  'a mapping of suppression settings',
)

export const foretellYamlSchema = z.strictObject(
  {
    cassandra: z.optional(cassandraVersion),
    upgradeTo: z.optional(cassandraVersion.check(describe('The Cassandra version that you plan to upgrade to.'))),
    java: z.optional(positiveInteger.check(describe('The major version of Java, such as 11.'))),
    wireguardTools: z.optional(toolsVersion),
    clusters: z.optional(
      recordByName(z.strictObject({ cassandra: z.optional(cassandraVersion) }, 'a mapping of cluster settings')).check(
        describe('Facts about each cluster that its configuration files do not contain, by cluster_name.'),
      ),
    ),
    datacenters: z.optional(
      recordByName(datacenter).check(
        describe('Facts about each datacenter that the configuration files do not contain, by name.'),
      ),
    ),
    nodes: z.optional(
      recordByName(node).check(describe('Facts about each node that its configuration files do not contain, by name.')),
    ),
    layout: z.optional(
      patterns('datacenter', 'node').check(
        describe('Path patterns that give the datacenter and node of a file, such as `{datacenter}/{node}/**`.'),
      ),
    ),
    exclude: z.optional(patterns().check(describe('Glob patterns for files to ignore, relative to this file.'))),
    network: z.optional(
      z
        .strictObject(
          {
            underlayMtu: z.optional(mtu.check(describe('The MTU of the network that carries the tunnels, in bytes.'))),
            links: z.optional(
              z.array(link, 'a list of links').check(describe('The network links between datacenters.')),
            ),
            localRoundTrip: z.optional(
              duration.check(
                describe('The round-trip time within a datacenter. Measure it with `ping` between nodes.'),
              ),
            ),
          },
          'a mapping of network settings',
        )
        .check(describe('The underlying network that connects the nodes and carries any tunnels.')),
    ),
    workloads: z.optional(
      z
        .array(workload, 'a list of workloads')
        .check(describe('How clients use each keyspace: their datacenters, consistency levels and request rates.')),
    ),
    longestOutage: z.optional(
      duration.check(describe('The longest outage that the cluster must survive without needing a repair.')),
    ),
    repair: z.optional(
      z
        .strictObject(
          {
            interval: z.optional(duration.check(describe('The interval in which every table is repaired once.'))),
            windows: z.optional(
              z
                .record(
                  z.string(),
                  z.string('a window such as Sat 02:00-06:00'),
                  'a mapping from datacenters to windows',
                )
                .check(describe('The repair window of each datacenter, such as `Sat 02:00-06:00`.')),
            ),
            throughput: z.optional(
              rate.check(
                describe(
                  joinSentences(
                    'The rate at which one node validates data. Divide its load by the time that a full repair',
                    'spends in validation (see Validation in `nodetool compactionstats`).',
                  ),
                ),
              ),
            ),
          },
          'a mapping of repair settings',
        )
        .check(describe('The repair schedule.')),
    ),
    clockSkew: z.optional(duration.check(withoutEffect)),
    assertions: z.optional(
      stringList.check(
        describe(
          joinSentences(
            'Assertions that are checked in the editor and in CI. Examples:',
            '`shop LOCAL_QUORUM from dc1 survives any 1 rack`, `shop survives any 1 datacenter for 6h`,',
            '`every keyspace survives any 1 rack and any 1 gateway`,',
            '`every datacenter reaches every other without any 1 gateway`, `shop LOCAL_QUORUM from dc1 stays local`,',
            '`hints of a 2h loss of dc2 are delivered within 6h`, `dc3 rebuilds within 1d`.',
            'The declared values can show that the last two fail, but never prove that they pass.',
          ),
        ),
      ),
    ),
    rules: z.optional(
      z
        .record(
          z.string(),
          z.enum(['off', 'error', 'warning', 'info', 'hint'], '"off", error, warning, info or hint'),
          'a mapping from rule ids to severities',
        )
        .check(describe('Sets the severity of a rule, or disables the rule with "off".')),
    ),
    suppress: z.optional(
      z.array(suppression, 'a list of suppressions').check(describe('Known findings to hide, by rule and entity.')),
    ),
    baseline: z.optional(repositoryPath.check(describe('The baseline file, which lists known findings to hide.'))),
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
