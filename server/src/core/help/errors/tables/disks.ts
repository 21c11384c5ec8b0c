/** Disks, permissions, and damaged files. */

import { mentionPlan } from '../../../format/commands.ts'
import { formatRepair, onThatNode } from '../../../format/nodetool-phrases.ts'
import { capitalizeText, text } from '../../../format/text.ts'
import { cause, type KnownError } from '../known-error.ts'

const wrongOwner = cause(
  'The user that runs Cassandra may not write there, as after a start as root or with a new volume.',
  'Compare `ls -ln` with that user, and change the owner. In Kubernetes, set `fsGroup`.',
)

/** Shows that an error of the file system concerns a node. */
const nodeFiles = ['cassandra', 'commitlog', 'sstable', 'Data.db', 'FSWriteError', 'FSReadError']

export const diskErrors: readonly KnownError[] = [
  {
    kind: 'startup',
    messages: [
      'Has no permission to create',
      'Insufficient permissions on directory',
      'Unable to check disk space',
      "Doesn't have * permissions for … directory",
    ],
    meaning: 'The node will not start, because it cannot use one of its directories.',
    causes: [
      wrongOwner,
      cause('The volume is read-only or not mounted.', 'Check `findmnt -T DIRECTORY`.', 'deploy/read-only-mount'),
    ],
  },
  {
    kind: 'node',
    messages: ['AccessDeniedException', 'Permission denied', 'chown … Operation not permitted'],
    within: [
      'var/lib/cassandra',
      'var/log/cassandra',
      'etc/cassandra',
      'opt/cassandra',
      'bitnami/cassandra',
      'cassandra/data',
      'cassandra/logs',
      ...nodeFiles.slice(1),
    ],
    meaning: 'The operating system denied access to a file of the node.',
    causes: [
      wrongOwner,
      cause('SELinux or a network file system forbids it.', 'Label a bind mount with `:z`, or use a local volume.'),
    ],
  },
  {
    kind: 'node',
    messages: ['Read-only file system', 'sed: cannot rename … Device or resource busy'],
    within: nodeFiles,
    meaning: 'The node or its start script must change a file, and the mount does not allow that.',
    causes: [
      cause(
        "The configuration is mounted read-only or as a single file, and the image's entry point edits it.",
        'Mount it elsewhere, and copy it into place before the start.',
        'deploy/read-only-mount',
      ),
      cause('The kernel made the disk read-only after an error.', 'Check `dmesg`.'),
    ],
  },
  {
    kind: 'node',
    messages: [
      'No space left on device',
      'Not enough space for compaction',
      'insufficient space to compact all requested files',
      'Insufficient disk space to write',
      'No configured data directory contains enough space',
      'Not enough disk space for stream',
      'Not enough disk space to stream',
    ],
    meaning: 'A disk has too little free space.',
    causes: [
      cause(
        'Data or snapshots fill it, and a compaction needs room for its output.',
        'Check `df -h` and `nodetool listsnapshots`. Enlarge the volume, or clear snapshots that no restore needs. Deleting SSTables or commit logs loses data.',
      ),
    ],
  },
  {
    kind: 'startup',
    messages: [
      'Could not read commit log descriptor in file',
      'Mutation checksum failure at',
      'Mutation size checksum failure at',
      'Encountered bad header at position … of commit log',
      'Unexpected error deserializing mutation',
      'CommitLogReplayException',
      'CommitLogReadException',
    ],
    meaning: 'The node will not start, because it cannot replay a file of its commit log.',
    causes: [
      cause(
        'A crash or a full disk left the file damaged.',
        `Move that file elsewhere, start the node, and run ${formatRepair(onThatNode)}. Writes that were only in that file are lost, unless another replica has them.`,
      ),
      cause(
        'Another version wrote the file.',
        'Start that version again, and run `nodetool drain` before you change it.',
      ),
    ],
  },
  {
    kind: 'startup',
    precedence: 'wrapper',
    messages: ['Exiting due to error while processing commit log during initialization'],
    meaning: 'The node will not start, because it cannot use its commit log.',
    causes: [
      cause(
        'A file of the commit log is damaged or unreadable.',
        'The next lines of the log name it. Moving it away loses the writes in it, unless a repair finds them on another replica.',
      ),
    ],
  },
  {
    kind: 'node',
    messages: ['CorruptSSTableException', 'CorruptBlockException', 'Corrupt sstable'],
    meaning: 'The node cannot read an SSTable.',
    causes: [
      cause(
        'A crash, a failing disk or an incomplete copy damaged the file.',
        `Check \`dmesg\`. Run \`nodetool scrub\`, or \`sstablescrub\` on a stopped node, and then ${formatRepair({ on: 'that node', isOneNode: true })}. Scrubbing drops unreadable rows, which only other replicas can restore.`,
      ),
    ],
  },
  {
    kind: 'startup',
    messages: [
      'Detected unreadable sstables',
      'which is now unsupported and cannot be read',
      "Can't open incompatible SSTable",
      'Incompatible SSTable found',
    ],
    meaning: 'This version of Cassandra cannot read the format of some SSTables.',
    causes: [
      cause(
        'The data comes from a newer version, or from one that is too old, as after a change of the image tag.',
        text`Start the version that wrote it. ${capitalizeText(mentionPlan('upgrade', '--to VERSION'))} gives the steps to a newer one.`,
        'migration/path-not-supported',
      ),
    ],
  },
  {
    kind: 'startup',
    messages: [
      'Unexpected disk state: failed to read transaction log',
      'Failed to remove unfinished compaction leftovers',
      'Cannot remove temporary or obsoleted files for',
    ],
    meaning: 'The node will not start, because its SSTables do not match the log of an unfinished compaction.',
    causes: [
      {
        ...cause(
          'A crash damaged files, or some were removed or restored by hand.',
          'Deleting the files in the message can lose data or bring back deleted rows.',
        ),
        losesNode: true,
      },
    ],
  },
  {
    kind: 'node',
    messages: ['Corrupt hint file found', 'Failed to dispatch hints file … file is corrupted'],
    meaning: 'The node cannot read a file of hints.',
    causes: [
      cause(
        'A crash or a full disk left it damaged.',
        `Move it out of the hints directory. Its writes will not be delivered, so run ${formatRepair()}.`,
      ),
    ],
  },
  {
    kind: 'node',
    messages: ['Too many open files'],
    meaning: 'The process has reached its limit of open files.',
    causes: [
      cause(
        'The limit is too low.',
        'Check `/proc/PID/limits`, and raise it to 100000 or more, with `LimitNOFILE` under systemd.',
      ),
      cause(
        'SSTables or connections pile up.',
        'Check `nodetool compactionstats`, and that each client keeps one session.',
      ),
    ],
  },
  {
    kind: 'node',
    precedence: 'wrapper',
    messages: ['Exiting forcefully due to file system exception', 'Stopping transports as disk_failure_policy'],
    meaning: 'The node stopped serving after an error of its disk, as `disk_failure_policy` demands.',
    causes: [
      cause(
        'A file is damaged, or the disk is full, failing or not writable.',
        'Explain the exception beside this line in the log, and check `df -h` and `dmesg`.',
      ),
    ],
  },
  {
    kind: 'node',
    precedence: 'broad',
    messages: ['Unable to create directory', 'Cannot create directory', 'Failed to mkdirs'],
    within: nodeFiles,
    meaning: 'The node cannot create one of its directories.',
    causes: [wrongOwner],
  },
  {
    kind: 'node',
    messages: ['Failed to sync directory descriptor', 'FSWriteError: com.sun.jna.LastErrorException: [22]'],
    meaning: 'The file system refused to sync a directory.',
    causes: [
      cause(
        'The data is on a folder that is shared from Windows or over the network.',
        'Use a named volume or a local disk.',
      ),
    ],
  },
  {
    kind: 'node',
    messages: ['Input/output error', 'Stale file handle', 'a fault occurred in … unsafe memory access'],
    within: [...nodeFiles, 'InternalError'],
    meaning: 'The disk or the file system failed a read or a write.',
    causes: [
      {
        ...cause('The disk is failing or full, or the volume was detached.', 'Check `dmesg` and `df -h`.'),
        losesNode: true,
      },
    ],
  },
]
