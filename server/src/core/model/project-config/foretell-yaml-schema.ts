/**
 * The schema of foretell.yaml. It is the single source for validation, for the JSON Schema that editors use, and for
 * the description of each key.
 */

import * as z from 'zod/mini'
import { consistencyLevels } from '../../analysis/requests/consistency-level.ts'
import { parseVersion } from '../../catalog/cassandra-version.ts'
import { allVersionSeries } from '../../catalog/versions/version-series.ts'
import { datePattern, durationPattern, ratePattern, sizePattern } from './foretell-yaml-values.ts'
import { validatePathPattern } from './path-pattern.ts'

const describe = (text: string) => z.describe(text)

const cassandraVersion = z.union([z.string(), z.number()], 'a release such as "4.1" or "5.0.3"').check(
  z.refine(
    value => /^v?\d+\.\d+(?:\.\d+)?(?:-\w+)?$/.test(String(value)) && parseVersion(String(value)) !== undefined,
    `a release: ${allVersionSeries.slice(0, -1).join(', ')} or ${allVersionSeries.at(-1)}, with a patch level or without`,
  ),
  describe('Release of Cassandra: a line such as "5.0", or a patch level such as "4.1.10".'),
)
const toolsVersion = z
  .union([z.string(), z.number()], 'a version such as "1.0.20210914"')
  .check(describe('Version of wireguard-tools.'))
const duration = z
  .string('a duration such as 80ms, 6h or 7d')
  .check(z.regex(durationPattern, 'a duration such as 80ms, 6h or 7d'))
const size = z.string('a size such as 64GiB').check(z.regex(sizePattern, 'a size such as 64GiB'))
const rate = z.string('a rate such as 1Gbit/s').check(z.regex(ratePattern, 'a rate such as 1Gbit/s'))
const stringList = z.array(z.string('a word'), 'a list')
const text = z.string('text')
/** A relative path inside the project. Checking an untrusted repository must not read files outside it. */
const projectPath = text.check(
  z.regex(
    /^(?![/\\]|[A-Za-z]:)(?!(?:.*[/\\])?\.\.(?:[/\\]|$)).+$/,
    'a path below the folder of this file, without ".."',
  ),
)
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
const positiveInteger = z.number('a whole number').check(z.int('a whole number'), z.positive('a number above 0'))
const perSecond = z.number('a number a second').check(z.positive('a number above 0'))
const mtu = z
  .number('an MTU in bytes')
  .check(
    z.int('a whole number of bytes'),
    z.minimum(576, 'an MTU from 576 bytes'),
    z.maximum(65535, 'an MTU up to 65535 bytes'),
  )
const state = z.enum(['new', 'joining'], 'new or joining').check(describe('Not yet, or only just, part of the ring.'))
const levels = [...consistencyLevels, 'NODE_LOCAL'] as const
const levelEnum = (allowed: readonly string[]) =>
  z.enum(allowed as [string, ...string[]], `a consistency level: ${allowed.join(', ')}`)
const recordByName = <T extends z.ZodMiniType>(value: T) => z.record(z.string(), value, 'names, each with its settings')

const node = z.strictObject(
  {
    files: z.optional(
      patterns().check(describe('Globs of the files that belong to this node, relative to this file.')),
    ),
    address: z.optional(text.check(describe('The address that other nodes dial.'))),
    datacenter: z.optional(text.check(describe('Its datacenter, where no file says it.'))),
    rack: z.optional(text.check(describe('Its rack, where no file says it.'))),
    cluster: z.optional(text.check(describe('The cluster that it belongs to.'))),
    memory: z.optional(size.check(describe('Memory of the machine.'))),
    cores: z.optional(positiveInteger.check(describe('Processor cores of the machine.'))),
    java: z.optional(positiveInteger.check(describe('Major version of Java.'))),
    volumes: z.optional(
      z
        .record(z.string(), z.string('a volume'), 'folders, each with its volume')
        .check(describe('Folder → volume it lies on.')),
    ),
    tokens: z.optional(
      projectPath.check(
        describe('File with its tokens, or the output of nodetool ring or nodetool info -T; relative to this file.'),
      ),
    ),
    gateway: z.optional(booleanValue.check(describe('It forwards for other nodes.'))),
    state: z.optional(state),
    cassandra: z.optional(cassandraVersion),
    wireguardTools: z.optional(toolsVersion),
  },
  'the settings of a node',
)

const datacenter = z.strictObject(
  {
    role: z.optional(
      z
        .enum(['operational', 'analytics', 'search'], 'operational, analytics or search')
        .check(describe('What its nodes are for.')),
    ),
    state: z.optional(state),
    cassandra: z.optional(cassandraVersion),
    load: z.optional(
      size.check(
        describe(
          'Data on the disks of one node, compressed: the column Load of nodetool status. How long streams take.',
        ),
      ),
    ),
    capacity: z.optional(
      z
        .strictObject(
          {
            readsPerSecond: z.optional(perSecond.check(describe('Reads a second that one node serves well.'))),
            writesPerSecond: z.optional(perSecond.check(describe('Writes a second that one node takes well.'))),
          },
          'the capacity of a node',
        )
        .check(
          describe(
            'What one node serves within your latency goal, from a load test (cassandra-easy-stress): no file and no metric knows it.',
          ),
        ),
    ),
    windows: z.optional(
      z
        .strictObject(
          {
            rebuild: z.optional(
              duration.check(describe('The longest that nodetool rebuild of all its nodes may take.')),
            ),
            replace: z.optional(duration.check(describe('The longest that the replacement of a lost node may take.'))),
          },
          'the windows of a datacenter',
        )
        .check(describe('Times that work on the datacenter has to fit into.')),
    ),
  },
  'the settings of a datacenter',
)

const link = z.strictObject(
  {
    between: z.tuple([text, text], 'two datacenters: [dc1, dc2]').check(describe('The two datacenters that it joins.')),
    roundTrip: z.optional(duration.check(describe('Time of a packet there and back: ping from node to node.'))),
    rate: z.optional(rate.check(describe('What it carries in one direction: iperf3 beside the tunnel.'))),
    mtu: z.optional(mtu.check(describe('Bytes of the largest packet that it carries.'))),
  },
  'the settings of a link',
)

const workload = z.strictObject(
  {
    keyspace: text.check(describe('The keyspace that is read and written.')),
    // Levels that the server rejects for reads or writes are accepted here, and reported by rules.
    read: z.optional(levelEnum(levels).check(describe('Consistency level of reads.'))),
    write: z.optional(levelEnum(levels).check(describe('Consistency level of writes.'))),
    serial: z.optional(
      levelEnum(['SERIAL', 'LOCAL_SERIAL']).check(describe('Serial level of conditional updates (IF …).')),
    ),
    strong: z.optional(booleanValue.check(describe('Reads must see the latest write.'))),
    clients: z.optional(stringList.check(describe('Datacenters that clients are in.'))),
    failover: z.optional(stringList.check(describe('Datacenters that clients turn to when theirs is lost.'))),
    writesPerSecond: z.optional(
      perSecond.check(
        describe(
          'Writes a second of all its clients together: the sum over the nodes of the metric ClientRequest, scope Write, Latency (OneMinuteRate).',
        ),
      ),
    ),
    readsPerSecond: z.optional(
      perSecond.check(
        describe(
          'Reads a second of all its clients together: the sum over the nodes of the metric ClientRequest, scope Read, Latency (OneMinuteRate).',
        ),
      ),
    ),
    meanWriteSize: z.optional(
      size.check(
        describe(
          'Mean size of one write as Cassandra serializes it, such as 400B: from 4.0 on the mean of the metric ClientRequest, scope Write, MutationSizeHistogram.',
        ),
      ),
    ),
  },
  'the settings of a workload',
)

const suppression = z.strictObject(
  {
    rule: text.check(describe('Id of the rule, or a group with a star: `seeds/*`.')),
    entity: z.optional(
      text.check(describe('Name of the node, datacenter, keyspace, setting … that it is limited to.')),
    ),
    until: z.optional(
      z
        .string('a date such as 2027-01-31')
        .check(z.regex(datePattern, 'a date such as 2027-01-31'), describe('The last day that it counts.')),
    ),
    reason: z.optional(text.check(describe('Why the finding may stay.'))),
  },
  'the settings of a suppression',
)

export const foretellYamlSchema = z.strictObject(
  {
    cassandra: z.optional(cassandraVersion),
    upgradeTo: z.optional(cassandraVersion.check(describe('The release that an upgrade is planned to.'))),
    java: z.optional(positiveInteger.check(describe('Major version of Java.'))),
    wireguardTools: z.optional(toolsVersion),
    clusters: z.optional(
      recordByName(z.strictObject({ cassandra: z.optional(cassandraVersion) }, 'the settings of a cluster')).check(
        describe('What no file says of a cluster, by its cluster_name.'),
      ),
    ),
    datacenters: z.optional(
      recordByName(datacenter).check(describe('What no file says of a datacenter, by its name.')),
    ),
    nodes: z.optional(recordByName(node).check(describe('What no file says of a node, by its name.'))),
    layout: z.optional(
      patterns('datacenter', 'node').check(describe('Paths that carry meaning: {datacenter}/{node}/**')),
    ),
    exclude: z.optional(patterns().check(describe('Globs of files that are not read, relative to this file.'))),
    network: z.optional(
      z
        .strictObject(
          {
            underlayMtu: z.optional(mtu.check(describe('Bytes of the largest packet outside of the tunnels.'))),
            links: z.optional(z.array(link, 'a list of links').check(describe('Ways between datacenters.'))),
            localRoundTrip: z.optional(
              duration.check(describe('Time of a packet there and back inside a datacenter: ping from node to node.')),
            ),
          },
          'the settings of the network',
        )
        .check(describe('The network that the tunnels run over.')),
    ),
    workloads: z.optional(z.array(workload, 'a list of workloads').check(describe('Who reads what, how, from where.'))),
    longestOutage: z.optional(duration.check(describe('The longest outage to be survived without a repair.'))),
    repair: z.optional(
      z
        .strictObject(
          {
            interval: z.optional(duration.check(describe('Time in which every table is repaired once.'))),
            windows: z.optional(
              z
                .record(z.string(), z.string('a window such as Sat 02:00-06:00'), 'datacenters, each with its window')
                .check(describe('When each datacenter is repaired: Sat 02:00-06:00.')),
            ),
            throughput: z.optional(
              rate.check(
                describe(
                  'Data that one node validates in a second: its load, divided by the time that a full repair of it spends in validation (nodetool compactionstats, Validation).',
                ),
              ),
            ),
          },
          'the settings of repair',
        )
        .check(describe('When repairs run.')),
    ),
    clockSkew: z.optional(
      duration.check(
        describe('The most that the clocks of two clients differ: chronyc tracking, System time, of the worst two.'),
      ),
    ),
    assertions: z.optional(
      stringList.check(
        describe(
          'Promises that are checked in the editor and in CI: "shop LOCAL_QUORUM from dc1 survives any 1 rack", "shop survives any 1 datacenter for 6h", "every keyspace survives any 1 rack and any 1 gateway", "every datacenter reaches every other without any 1 gateway", "shop LOCAL_QUORUM from dc1 stays local", "hints of a 2h loss of dc2 are delivered within 6h", "dc3 rebuilds within 1d". The last two can be refuted by what is declared, never proven.',
        ),
      ),
    ),
    rules: z.optional(
      z
        .record(
          z.string(),
          z.enum(['off', 'error', 'warning', 'info', 'hint'], '"off", error, warning, info or hint'),
          'rules, each with a severity',
        )
        .check(describe('Rule → "off" or a severity.')),
    ),
    suppress: z.optional(
      z.array(suppression, 'a list of suppressions').check(describe('Findings that are known and may stay.')),
    ),
    baseline: z.optional(projectPath.check(describe('File of the findings that are known and not shown.'))),
  },
  'a mapping',
)

export type ForetellYaml = z.output<typeof foretellYamlSchema>

/** Returns the JSON Schema (draft 2020-12) of foretell.yaml. */
export function createForetellJsonSchema(): unknown {
  return { title: 'foretell.yaml', ...z.toJSONSchema(foretellYamlSchema, { io: 'input', unrepresentable: 'any' }) }
}
