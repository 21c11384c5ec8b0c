/** The errors of `nodetool repair`, and of the replicas that take part in it. */

import { nameCommand } from '../../../format/commands.ts'
import { text } from '../../../format/text.ts'
import { cause, type KnownError } from '../known-error.ts'
import { largePacketsLost, mixedVersions, nodesDown, overloaded, storagePortBlocked } from './shared-causes.ts'

const overlappingRepairs = cause(
  'Another repair works on the same data.',
  'Repair one node at a time. `nodetool repair_admin list` shows the incremental sessions since 4.0.',
  'repair/incremental-at-same-time',
  'repair/windows-overlap',
)

export const repairErrors: readonly KnownError[] = [
  {
    kind: 'operation',
    messages: [
      'Endpoint not alive',
      'Cannot proceed on repair because a neighbor … is dead',
      'Insufficient live nodes to repair paxos',
    ],
    meaning: 'The repair did not run, because a replica is down.',
    causes: [nodesDown],
  },
  {
    kind: 'operation',
    messages: ['Endpoint … died'],
    within: ['repair'],
    meaning: 'The repair failed, because a replica went down or restarted during it.',
    causes: [nodesDown, overloaded],
  },
  {
    kind: 'operation',
    messages: [
      'Did not get replies from all endpoints',
      'Did not get positive replies from all endpoints',
      'Got negative replies from endpoints',
    ],
    meaning: 'The repair did not start, because a replica refused to prepare it or did not answer.',
    causes: [
      cause(
        'A replica is overloaded, or failed while it prepared.',
        'Read its log at that time, and check `nodetool tpstats` and `nodetool compactionstats` there.',
      ),
      largePacketsLost,
      mixedVersions,
      storagePortBlocked,
    ],
  },
  {
    kind: 'operation',
    precedence: 'broad',
    messages: [
      'repair … Validation failed in',
      'RepairException: Validation failed in',
      'error Validation failed in',
      'Failed creating a merkle tree for',
    ],
    meaning: 'A replica could not compute its Merkle tree for the repair.',
    causes: [
      cause(
        'The replica in the message hit an error, such as a corrupt SSTable or an overlapping repair.',
        text`Run ${nameCommand('explain')} on its system.log.`,
      ),
      overlappingRepairs,
    ],
  },
  {
    kind: 'operation',
    precedence: 'broad',
    messages: ['Sync failed between'],
    meaning: 'Two replicas could not stream their differences to each other.',
    causes: [
      cause('One of them hit an error, or their connection broke.', 'Search the logs of both for "Stream #".'),
      largePacketsLost,
      storagePortBlocked,
    ],
  },
  {
    kind: 'operation',
    messages: [
      'Cannot start multiple repair sessions over the same sstables',
      'intersecting sstables belonging to another incremental repair',
      'was unable to acquire exclusive access to the',
    ],
    meaning: 'The repair needs SSTables that another repair holds.',
    causes: [
      overlappingRepairs,
      cause(
        'An earlier incremental repair never ended.',
        'End it with `nodetool repair_admin cancel`. Before 4.0, restart the nodes one at a time.',
      ),
    ],
  },
  {
    kind: 'operation',
    messages: ['Parent repair session with id … has failed'],
    meaning: 'This node has already given up the repair that the request belongs to.',
    causes: [
      cause(
        'A participant failed or restarted earlier.',
        'Search the logs of all replicas for the first error with that id.',
      ),
    ],
  },
  {
    kind: 'operation',
    messages: [
      'You need to run primary range repair on all nodes',
      'Primary range repair should be performed on all nodes',
      'the local data center must be part of the repair',
      'The current host must be part of the repair',
    ],
    meaning: 'The node rejects this combination of repair options.',
    causes: [
      cause(
        'The hosts or datacenters leave out this node, or are combined with `-pr`.',
        'Run the repair on a node that they include, and without `-pr`.',
        'repair/command-rejected',
      ),
    ],
  },
  {
    kind: 'operation',
    messages: ['intersects a local range … but is not fully contained in one'],
    meaning: 'The range of the repair crosses a token of the ring.',
    causes: [
      cause(
        'It was computed by hand, or before the ring changed.',
        'Take the ranges from `nodetool describering`, or create the run in Reaper again.',
      ),
    ],
  },
  {
    kind: 'operation',
    messages: ['Nothing to repair for … aborting', 'No repair is needed for keyspace'],
    meaning: 'The repair found no second replica to compare with.',
    causes: [
      cause(
        'The keyspace has one replica, or none in this datacenter.',
        'Check `DESCRIBE KEYSPACE`. If that is intended, leave it out of the repair.',
        'replication/single-copy',
        'replication/datacenter-left-out',
      ),
    ],
  },
  {
    kind: 'operation',
    messages: ['Rejecting incoming repair, pending compactions'],
    meaning: 'The node refuses repairs while its compactions are behind.',
    causes: [
      cause(
        'It has more than `reject_repair_compaction_threshold` pending.',
        'Wait until `nodetool compactionstats` shows fewer.',
      ),
    ],
  },
  {
    kind: 'operation',
    messages: ['Lost notification. You should check server log', 'JMX connection closed. You should check server log'],
    meaning: 'nodetool lost track of the repair, which may still be running.',
    causes: [
      cause(
        'The node paused or restarted, or the JMX connection broke.',
        'Search its log for "Repair command" before you start another.',
      ),
    ],
  },
  {
    kind: 'operation',
    precedence: 'wrapper',
    messages: [
      'Repair job has failed',
      'Repair command … failed with error',
      'Repair session … failed with error',
      'Some repair failed',
    ],
    meaning: 'A repair failed.',
    causes: [
      cause(
        'The reason is in the log of one of the replicas.',
        'Search their logs for the id of the repair, and explain the first error.',
      ),
    ],
  },
  {
    kind: 'operation',
    messages: ['Terminate session is called'],
    meaning: 'The repair was canceled through JMX.',
    causes: [
      cause(
        'Reaper cancels a segment that outlasts its timeout, or a repair that it did not start.',
        'Check its log. Use more segments or a longer timeout, and run no other repairs beside it.',
      ),
    ],
  },
]
