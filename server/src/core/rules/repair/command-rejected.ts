import { joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { fileEntity } from '../../model/entity.ts'
import { findRepairFailure, type RepairFailure } from '../../model/repair/job-failures.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'repair/command-rejected',
  scope: 'cluster',
  effects: ['refuses', 'breaks-later'],
  certainty: 'proven',
  affects: 'nothing',
  title: 'scheduled repair command that always fails',
  description: joinParagraphs(
    joinSentences(
      'Reports a `nodetool repair` in a crontab, an Ansible cron task or a Kubernetes CronJob whose options nodetool or',
      'Cassandra rejects. Commands in separate scripts are not read.',
    ),
    joinSentences(
      'A keyspace name that looks misspelled is a warning, because the files may not have every keyspace.',
      "So is an unescaped `%` that keeps the repair from starting, because BusyBox's cron accepts it.",
    ),
  ),
  rationale: 'The job fails each time, often unnoticed. Without repairs, deleted rows can come back.',
  remedy: 'Correct the options, then run the command once by hand.',
  errorMessages: [
    'Primary range repair should be performed on all nodes in the cluster.',
    'the local data center must be part of the repair',
  ],
  sources: [
    'Measured: the option parsers of nodetool and of the node in Cassandra 5.0',
    'Apache Cassandra documentation: Repair',
  ],
  invalid: `
#- cluster: 1x3
#- crontab
0 2 * * 0 nodetool repair -pr -dc dc1
#                  ^^^^^^ error[repair/command-rejected]: -pr with -dc
`,
  moreInvalid: [
    `
#- cluster: 1x3
#- crontab
0 2 * * 0 nodetool repair -pr > repair-$(date +%F).log
#                                              ^ warning[repair/command-rejected]: cron ends
`,
  ],
  valid: { replace: '0 2 * * 0 nodetool repair -pr -dc dc1', with: '0 2 * * 0 nodetool repair -pr' },
  *check(cluster) {
    for (const job of cluster.repairJobs ?? []) {
      const failure = job.isGuessed ? undefined : findRepairFailure(job, cluster)
      if (!failure) continue
      const [cause, help] = describeFailure(failure, cluster)
      const isCertain = failure.kind !== 'cut-by-cron' && failure.kind !== 'misspelled-keyspace'
      yield {
        span: failure.kind === 'cut-by-cron' ? failure.percentSign : job.span,
        effect: isCertain ? 'refuses' : 'breaks-later',
        headline: `This repair will ${isCertain ? 'always ' : ''}fail, because ${cause}`,
        help,
        entities: [fileEntity(job.span.file)],
      }
    }
  },
})

function describeFailure(failure: RepairFailure, { datacenters }: Cluster): readonly [cause: string, help: string] {
  switch (failure.kind) {
    case 'cut-by-cron':
      return ['cron ends the command at this %', 'Write a backslash before each `%`, or move the command into a script']
    case 'newer-option':
      return [`nodetool has no option ${failure.option} before ${failure.since}`, 'Remove the option']
    case 'unknown-datacenter':
      return [
        `no node is in datacenter ${failure.name}`,
        msg`Remove \`-dc\`, so that all replicas are repaired, or name ${datacenters}`,
      ]
    case 'misspelled-keyspace':
      return [`no file creates keyspace ${failure.name}`, `If you meant \`${failure.meant}\`, correct the name`]
    case 'local-datacenter-omitted':
      return ["-dc leaves out the node's own datacenter", 'Remove `-dc`, so that all replicas are repaired']
    case 'incomplete-pull':
      return ['a pull repair needs two hosts and a token range', 'Remove `--pull`, so that all replicas are repaired']
    case 'primary-range-with-subset':
      return ['nodetool rejects -pr with -dc or -hosts', 'Remove `-dc` and `-hosts`, and run it on every node']
    case 'datacenters-with-hosts':
      return ['Cassandra rejects -hosts with -dc or -local', 'Remove `-hosts`']
    case 'too-many-threads':
      return ['Cassandra allows at most 4 job threads', 'Set `-j` to 4 or less']
    case 'unknown-option':
      return [
        `nodetool has no option ${failure.option}`,
        /^--?(?:inc|incremental|par|parallel)$/.test(failure.option)
          ? 'Remove the option, because repair is incremental and parallel by default'
          : 'Use an option that `nodetool help repair` lists',
      ]
  }
}
