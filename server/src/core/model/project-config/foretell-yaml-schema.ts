/**
 * The one description of foretell.yaml: what is accepted, and its JSON Schema for editors. Meanings stand beside the
 * keys.
 */

import * as z from 'zod/mini'
import { consistencyLevels } from '../../analysis/requests/consistency-level.ts'
import { parseRelease } from '../../catalog/release.ts'
import { releaseLines } from '../../catalog/releases/release-lines.ts'
import { datePattern, durationPattern, ratePattern, sizePattern } from './foretell-yaml-values.ts'
import { whatPatternTakes } from './path-pattern.ts'

const meaning = (text: string) => z.describe(text)

const release = z.union([z.string(), z.number()], 'a release such as "4.1" or "5.0.3"').check(
  z.refine(
    value => /^v?\d+\.\d+(?:\.\d+)?(?:-\w+)?$/.test(String(value)) && parseRelease(String(value)) !== undefined,
    `a release: ${releaseLines.slice(0, -1).join(', ')} or ${releaseLines.at(-1)}, with a patch level or without`,
  ),
  meaning('Release of Cassandra: a line such as "5.0", or a patch level such as "4.1.10".'),
)
const toolsVersion = z
  .union([z.string(), z.number()], 'a version such as "1.0.20210914"')
  .check(meaning('Version of wireguard-tools.'))
const duration = z
  .string('a duration such as 80ms, 6h or 7d')
  .check(z.regex(durationPattern, 'a duration such as 80ms, 6h or 7d'))
const size = z.string('a size such as 64GiB').check(z.regex(sizePattern, 'a size such as 64GiB'))
const rate = z.string('a rate such as 1Gbit/s').check(z.regex(ratePattern, 'a rate such as 1Gbit/s'))
const words = z.array(z.string('a word'), 'a list')
const text = z.string('text')
/** A repository that is only looked at must not lead to files elsewhere. */
const fileInside = text.check(
  z.regex(
    /^(?![/\\]|[A-Za-z]:)(?!(?:.*[/\\])?\.\.(?:[/\\]|$)).+$/,
    'a path below the folder of this file, without ".."',
  ),
)
/** Patterns of paths, with these names in braces. */
const patterns = (...names: string[]) =>
  z.array(
    z.string('a pattern').check(context => {
      const taken = whatPatternTakes(context.value, names)
      if (taken !== undefined) context.issues.push({ code: 'custom', message: taken, input: context.value })
    }),
    'a list of patterns',
  )
const yesOrNo = z.boolean('true or false')
const whole = z.number('a whole number').check(z.int('a whole number'), z.positive('a number above 0'))
const perSecond = z.number('a number a second').check(z.positive('a number above 0'))
const mtu = z
  .number('an MTU in bytes')
  .check(
    z.int('a whole number of bytes'),
    z.minimum(576, 'an MTU from 576 bytes'),
    z.maximum(65535, 'an MTU up to 65535 bytes'),
  )
const state = z.enum(['new', 'joining'], 'new or joining').check(meaning('Not yet, or only just, part of the ring.'))
const levels = [...consistencyLevels, 'NODE_LOCAL'] as const
const anyLevel = (of: readonly string[]) => z.enum(of as [string, ...string[]], `a consistency level: ${of.join(', ')}`)
const named = <T extends z.ZodMiniType>(value: T) => z.record(z.string(), value, 'names, each with its settings')

const node = z.strictObject(
  {
    files: z.optional(patterns().check(meaning('Globs of the files that belong to this node, relative to this file.'))),
    address: z.optional(text.check(meaning('The address that other nodes dial.'))),
    datacenter: z.optional(text.check(meaning('Its datacenter, where no file says it.'))),
    rack: z.optional(text.check(meaning('Its rack, where no file says it.'))),
    cluster: z.optional(text.check(meaning('The cluster that it belongs to.'))),
    memory: z.optional(size.check(meaning('Memory of the machine.'))),
    cores: z.optional(whole.check(meaning('Processor cores of the machine.'))),
    java: z.optional(whole.check(meaning('Major version of Java.'))),
    volumes: z.optional(
      z
        .record(z.string(), z.string('a volume'), 'folders, each with its volume')
        .check(meaning('Folder → volume it lies on.')),
    ),
    tokens: z.optional(
      fileInside.check(
        meaning('File with its tokens, or the output of nodetool ring or nodetool info -T; relative to this file.'),
      ),
    ),
    gateway: z.optional(yesOrNo.check(meaning('It forwards for other nodes.'))),
    state: z.optional(state),
    cassandra: z.optional(release),
    wireguardTools: z.optional(toolsVersion),
  },
  'the settings of a node',
)

const datacenter = z.strictObject(
  {
    role: z.optional(
      z
        .enum(['operational', 'analytics', 'search'], 'operational, analytics or search')
        .check(meaning('What its nodes are for.')),
    ),
    state: z.optional(state),
    cassandra: z.optional(release),
    load: z.optional(
      size.check(
        meaning(
          'Data on the disks of one node, compressed: the column Load of nodetool status. How long streams take.',
        ),
      ),
    ),
    capacity: z.optional(
      z
        .strictObject(
          {
            readsPerSecond: z.optional(perSecond.check(meaning('Reads a second that one node serves well.'))),
            writesPerSecond: z.optional(perSecond.check(meaning('Writes a second that one node takes well.'))),
          },
          'the capacity of a node',
        )
        .check(
          meaning(
            'What one node serves within your latency goal, from a load test (cassandra-easy-stress): no file and no metric knows it.',
          ),
        ),
    ),
    windows: z.optional(
      z
        .strictObject(
          {
            rebuild: z.optional(
              duration.check(meaning('The longest that nodetool rebuild of all its nodes may take.')),
            ),
            replace: z.optional(duration.check(meaning('The longest that the replacement of a lost node may take.'))),
          },
          'the windows of a datacenter',
        )
        .check(meaning('Times that work on the datacenter has to fit into.')),
    ),
  },
  'the settings of a datacenter',
)

const link = z.strictObject(
  {
    between: z.tuple([text, text], 'two datacenters: [dc1, dc2]').check(meaning('The two datacenters that it joins.')),
    roundTrip: z.optional(duration.check(meaning('Time of a packet there and back: ping from node to node.'))),
    rate: z.optional(rate.check(meaning('What it carries in one direction: iperf3 beside the tunnel.'))),
    mtu: z.optional(mtu.check(meaning('Bytes of the largest packet that it carries.'))),
  },
  'the settings of a link',
)

const workload = z.strictObject(
  {
    keyspace: text.check(meaning('The keyspace that is read and written.')),
    // What the server refuses for reads or writes is the rules' matter.
    read: z.optional(anyLevel(levels).check(meaning('Consistency level of reads.'))),
    write: z.optional(anyLevel(levels).check(meaning('Consistency level of writes.'))),
    serial: z.optional(
      anyLevel(['SERIAL', 'LOCAL_SERIAL']).check(meaning('Serial level of conditional updates (IF …).')),
    ),
    strong: z.optional(yesOrNo.check(meaning('Reads must see the latest write.'))),
    clients: z.optional(words.check(meaning('Datacenters that clients are in.'))),
    failover: z.optional(words.check(meaning('Datacenters that clients turn to when theirs is lost.'))),
    writesPerSecond: z.optional(
      perSecond.check(
        meaning(
          'Writes a second of all its clients together: the sum over the nodes of the metric ClientRequest, scope Write, Latency (OneMinuteRate).',
        ),
      ),
    ),
    readsPerSecond: z.optional(
      perSecond.check(
        meaning(
          'Reads a second of all its clients together: the sum over the nodes of the metric ClientRequest, scope Read, Latency (OneMinuteRate).',
        ),
      ),
    ),
    meanWriteSize: z.optional(
      size.check(
        meaning(
          'Mean size of one write as Cassandra serializes it, such as 400B: from 4.0 on the mean of the metric ClientRequest, scope Write, MutationSizeHistogram.',
        ),
      ),
    ),
  },
  'the settings of a workload',
)

const suppression = z.strictObject(
  {
    rule: text.check(meaning('Id of the rule, or a group with a star: `seeds/*`.')),
    entity: z.optional(text.check(meaning('Name of the node, datacenter, keyspace, setting … that it is limited to.'))),
    until: z.optional(
      z
        .string('a date such as 2027-01-31')
        .check(z.regex(datePattern, 'a date such as 2027-01-31'), meaning('The last day that it counts.')),
    ),
    reason: z.optional(text.check(meaning('Why the finding may stay.'))),
  },
  'the settings of a suppression',
)

export const foretellYaml = z.strictObject(
  {
    cassandra: z.optional(release),
    upgradeTo: z.optional(release.check(meaning('The release that an upgrade is planned to.'))),
    java: z.optional(whole.check(meaning('Major version of Java.'))),
    wireguardTools: z.optional(toolsVersion),
    clusters: z.optional(
      named(z.strictObject({ cassandra: z.optional(release) }, 'the settings of a cluster')).check(
        meaning('What no file says of a cluster, by its cluster_name.'),
      ),
    ),
    datacenters: z.optional(named(datacenter).check(meaning('What no file says of a datacenter, by its name.'))),
    nodes: z.optional(named(node).check(meaning('What no file says of a node, by its name.'))),
    layout: z.optional(
      patterns('datacenter', 'node').check(meaning('Paths that carry meaning: {datacenter}/{node}/**')),
    ),
    exclude: z.optional(patterns().check(meaning('Globs of files that are not read, relative to this file.'))),
    network: z.optional(
      z
        .strictObject(
          {
            underlayMtu: z.optional(mtu.check(meaning('Bytes of the largest packet outside of the tunnels.'))),
            links: z.optional(z.array(link, 'a list of links').check(meaning('Ways between datacenters.'))),
            localRoundTrip: z.optional(
              duration.check(meaning('Time of a packet there and back inside a datacenter: ping from node to node.')),
            ),
          },
          'the settings of the network',
        )
        .check(meaning('The network that the tunnels run over.')),
    ),
    workloads: z.optional(z.array(workload, 'a list of workloads').check(meaning('Who reads what, how, from where.'))),
    longestOutage: z.optional(duration.check(meaning('The longest outage to be survived without a repair.'))),
    repair: z.optional(
      z
        .strictObject(
          {
            interval: z.optional(duration.check(meaning('Time in which every table is repaired once.'))),
            windows: z.optional(
              z
                .record(z.string(), z.string('a window such as Sat 02:00-06:00'), 'datacenters, each with its window')
                .check(meaning('When each datacenter is repaired: Sat 02:00-06:00.')),
            ),
            throughput: z.optional(
              rate.check(
                meaning(
                  'Data that one node validates in a second: its load, divided by the time that a full repair of it spends in validation (nodetool compactionstats, Validation).',
                ),
              ),
            ),
          },
          'the settings of repair',
        )
        .check(meaning('When repairs run.')),
    ),
    clockSkew: z.optional(
      duration.check(
        meaning('The most that the clocks of two clients differ: chronyc tracking, System time, of the worst two.'),
      ),
    ),
    assertions: z.optional(
      words.check(
        meaning(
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
        .check(meaning('Rule → "off" or a severity.')),
    ),
    suppress: z.optional(
      z.array(suppression, 'a list of suppressions').check(meaning('Findings that are known and may stay.')),
    ),
    baseline: z.optional(fileInside.check(meaning('File of the findings that are known and not shown.'))),
  },
  'a mapping',
)

export type ForetellYaml = z.output<typeof foretellYaml>

/** The JSON Schema (draft 2020-12) of foretell.yaml. */
export function foretellYamlJsonSchema(): unknown {
  return { title: 'foretell.yaml', ...z.toJSONSchema(foretellYaml, { io: 'input', unrepresentable: 'any' }) }
}
