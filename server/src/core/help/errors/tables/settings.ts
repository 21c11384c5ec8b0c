/** A node does not start, because it rejects its cassandra.yaml. */

import { nameCommand } from '../../../format/commands.ts'
import { bySurface, capitalizeText, text } from '../../../format/text.ts'
import { cause, type KnownError } from '../known-error.ts'

const wrongValue = ['settings/wrong-type', 'settings/wrong-unit', 'settings/out-of-range']

export const settingErrors: readonly KnownError[] = [
  {
    kind: 'startup',
    messages: ['cannot be a wildcard address', 'If rpc_address is set to a wildcard address'],
    meaning: 'The node will not start, because it would tell others to reach it at 0.0.0.0.',
    causes: [
      cause(
        'Only `rpc_address` may be 0.0.0.0, and it then needs `broadcast_rpc_address`.',
        'Set the setting that the message asks for to an address of the node.',
        'settings/startup-conflict',
      ),
    ],
  },
  {
    kind: 'startup',
    messages: ['Invalid yaml. Please remove properties', 'Unable to find property … org.apache.cassandra.config'],
    meaning: 'The node will not start, because its version does not know a setting.',
    causes: [
      cause(
        'cassandra.yaml was written for another version.',
        text`Remove or rename the listed settings. ${capitalizeText(nameCommand('check --cassandra', 'VERSION'))} gives their replacements.`,
        'settings/key-from-another-version',
        'migration/version-contradicted',
        'migration/refused-after-upgrade',
      ),
      cause(
        'A setting is misspelled or wrongly indented.',
        text`${capitalizeText(nameCommand('check'))} names the closest setting.`,
        'settings/unknown-key',
      ),
    ],
  },
  {
    kind: 'startup',
    messages: ['Config contains both old and new keys'],
    meaning: 'The node will not start, because a setting is there under both of its names.',
    causes: [
      cause(
        'An image or a script added the old name to a newer file.',
        'Keep only the new name.',
        'settings/old-and-new-name',
      ),
    ],
  },
  {
    kind: 'startup',
    messages: ['Invalid yaml. Those properties … are not valid'],
    meaning: 'The node will not start, because a setting has no value.',
    causes: [
      cause(
        'The value was left out, or a variable was empty.',
        'Give the listed settings a value, or remove them.',
        'settings/null-value',
      ),
    ],
  },
  {
    kind: 'startup',
    precedence: 'broad',
    messages: [
      'Cannot create property … org.apache.cassandra.config',
      'Unable to find enum value … org.apache.cassandra',
      'Invalid duration … Accepted units',
      'Invalid data storage … Accepted units',
      'Invalid data rate … Accepted units',
    ],
    meaning: 'The node will not start, because it cannot read the value of a setting.',
    causes: [
      cause(
        'The value has the wrong type, spelling or unit.',
        text`${capitalizeText(nameCommand('check'))} shows the line and what it accepts.`,
        ...wrongValue,
      ),
    ],
  },
  {
    kind: 'startup',
    precedence: 'broad',
    messages: [
      'while parsing a block',
      'while parsing a flow',
      'while scanning a simple key',
      'while scanning for the next token',
      'while scanning a quoted scalar',
      'mapping values are not allowed here',
    ],
    within: ['Invalid yaml', 'cassandra.yaml', "in 'reader', line"],
    meaning: 'The node will not start, because cassandra.yaml is not valid YAML.',
    causes: [
      cause(
        'A line has the wrong indentation, a tab, or no space after its colon.',
        text`Look at the line in the message and the one before it, or ${bySurface('run', 'open')} ${nameCommand('check')}.`,
        'syntax/yaml-unreadable',
        'syntax/merge-conflict',
      ),
    ],
  },
  {
    kind: 'startup',
    precedence: 'wrapper',
    messages: ['Invalid yaml: file'],
    meaning: 'The node will not start, because it cannot load cassandra.yaml.',
    causes: [
      cause(
        'The file has a syntax error or a value of the wrong type.',
        text`${capitalizeText(nameCommand('check'))} shows the line.`,
        'syntax/yaml-unreadable',
        ...wrongValue,
      ),
    ],
  },
  {
    kind: 'startup',
    messages: ['Expecting URI in variable: [cassandra.config]', 'Cannot locate … If this is a local file'],
    meaning: 'Cassandra cannot find cassandra.yaml.',
    causes: [
      cause(
        'The file is not on the class path, or `cassandra.config` is no URL.',
        'Check `CASSANDRA_CONF`, or pass `-Dcassandra.config=file:///PATH`.',
      ),
    ],
  },
  {
    kind: 'startup',
    messages: [
      'Missing required directive',
      'Missing directive: partitioner',
      'Missing endpoint_snitch directive',
      'seeds configuration is missing',
    ],
    meaning: 'The node will not start, because cassandra.yaml lacks a required setting.',
    causes: [
      cause(
        'The file replaces the shipped one, and is not merged with it.',
        'Start from the complete file of your version.',
        'settings/missing-key',
      ),
    ],
  },
  {
    kind: 'startup',
    precedence: 'outer',
    messages: ['snitch', 'authenticator', 'authorizer', 'role manager', 'partitioner'].map(
      role => `Unable to find ${role} class`,
    ),
    meaning: 'The node will not start, because it has no class with the configured name.',
    causes: [
      cause(
        'The name is misspelled, or the class belongs to another product or a missing plugin.',
        'Correct it, including case, or put its jar in `lib`.',
        'settings/wrong-type',
      ),
    ],
  },
  {
    kind: 'startup',
    messages: [
      'Set listen_address OR listen_interface, not both',
      'Set rpc_address OR rpc_interface, not both',
      'must not be the same as any data_file_directories',
      'must not be the same as the commitlog_directory',
      'initial_token was set but num_tokens is not',
      'is different from num_tokens value',
      'sync specified, but … found',
      'Missing value for commitlog_sync_period',
      'rpc_server_type is not compatible with an rpc_max_threads',
    ],
    meaning: 'The node will not start, because two settings do not fit together.',
    causes: [
      cause(
        'One of the settings in the message was changed without the other.',
        text`${capitalizeText(nameCommand('check'))} shows both lines.`,
        'settings/startup-conflict',
      ),
    ],
  },
  {
    kind: 'startup',
    precedence: 'broad',
    messages: [
      'must be at least',
      'must be between',
      'must be positive',
      'must be greater than',
      'must be non-negative',
    ],
    within: ['ConfigurationException'],
    meaning: 'Cassandra rejects a value that is outside its range.',
    causes: [
      cause(
        'The setting in the message is too low or too high.',
        'Give it a value in that range.',
        'settings/out-of-range',
      ),
    ],
  },
]
