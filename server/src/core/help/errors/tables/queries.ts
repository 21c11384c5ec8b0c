/** Statements that the coordinator rejects. */

import { nameCommand } from '../../../format/commands.ts'
import { bySurface, text } from '../../../format/text.ts'
import { cause, type KnownError } from '../known-error.ts'

const largeBatch = cause(
  'The client uses batches to load many partitions at once.',
  'Send single writes concurrently, or batch only the rows of one partition.',
)

export const queryErrors: readonly KnownError[] = [
  {
    kind: 'query',
    messages: ['Batch too large'],
    meaning: 'The node rejected a batch above `batch_size_fail_threshold`, by default 50 KiB.',
    causes: [largeBatch],
  },
  {
    kind: 'query',
    messages: [
      'Batch for … is of size … exceeding specified threshold',
      'Batch of prepared statements for … is of size',
      'Unlogged batch covering * partitions detected',
    ],
    meaning: 'A batch is above a threshold of cassandra.yaml. Only the failure threshold rejects it.',
    causes: [largeBatch],
  },
  {
    kind: 'query',
    messages: [
      'Request is too big: length',
      'CQL Message of size * bytes exceeds allowed maximum',
      'Adjusted frame length exceeds',
      'Response frame exceeded maximum allowed length',
      'FrameTooLongException',
    ],
    meaning: 'A request or a response is larger than the limit for one message.',
    causes: [cause('A value, a batch or a page of results is very large.', 'Split the write, or lower the page size.')],
  },
  {
    kind: 'query',
    messages: ['Key length of * is longer than maximum', 'Key may not be empty'],
    meaning: 'The key of the row is empty or longer than 65535 bytes.',
    causes: [
      cause('The application does not check the value.', 'Reject empty keys, and store a hash in place of a long one.'),
    ],
  },
  {
    kind: 'query',
    messages: [
      'Cannot execute this query as it might involve data filtering',
      'cannot be restricted as preceding column',
      'No secondary indexes on the restricted columns support',
      'Predicates on non-primary-key columns',
      'cannot be restricted by IN relation',
      'Only EQ and IN relation are supported on the partition key',
    ],
    meaning: 'The WHERE clause does not follow the primary key of the table.',
    causes: [
      {
        ...cause(
          'It lacks a part of the partition key, skips a clustering column, or restricts a column without an index.',
          'Give the whole partition key, or add a table or an index for this query. `ALLOW FILTERING` may read the whole table.',
          'cql/query-needs-filtering',
        ),
        queryErrors: ['filtered-'],
      },
    ],
  },
  {
    kind: 'query',
    messages: [
      'Some partition key parts are missing',
      'Some clustering keys are missing',
      'Missing mandatory PRIMARY KEY part',
      'Invalid null value in condition for column',
      'Invalid null value for partition key part',
      'Invalid null value for clustering key part',
      'Invalid unset value for column',
    ],
    meaning: 'The statement has no value for a column that selects the row.',
    causes: [
      {
        ...cause(
          'The column is left out, or its variable is null or unset.',
          'Give a value for each column of the primary key in `DESCRIBE TABLE`.',
          'cql/query-rejected',
        ),
        queryErrors: ['missing-key', 'null-key'],
      },
    ],
  },
  {
    kind: 'query',
    messages: [
      'ORDER BY is only supported when the partition key is restricted',
      'Order by is currently only supported on the clustered columns',
      'Order by currently only supports the ordering of columns following',
      'Cannot page queries with both ORDER BY and a IN restriction',
    ],
    meaning: 'Cassandra cannot sort the result of this query.',
    causes: [
      {
        ...cause(
          'Rows are sorted only within one partition, by its clustering columns.',
          'Select one partition and order by those columns, or sort in the client.',
          'cql/query-rejected',
        ),
        queryErrors: ['order-'],
      },
    ],
  },
  {
    kind: 'query',
    messages: [
      'Invalid amount of bind variables',
      'markers(?) in CQL but * bound variables',
      'gocql: expected * values send got',
    ],
    meaning: 'The number of values differs from the number of markers in the statement.',
    causes: [cause('A value is missing, or a `?` is inside quotes.', 'Pass one value for each marker.')],
  },
  {
    kind: 'query',
    messages: [
      'Expected * or 0 byte',
      'Expected 8 or 0 byte long',
      'Invalid * constant … of type',
      'Unable to coerce … to a formatted date',
      'UUID should be 16 or 0 bytes',
      'Not enough bytes to read',
      'can not marshal … into',
      'can not unmarshal … into',
      'Received an argument of invalid type for column',
      "String didn't validate",
    ],
    meaning: 'A value does not have the type of its column.',
    causes: [
      {
        ...cause(
          'The client sends another type, often because it must guess the types of an unprepared statement.',
          'Compare the value with `DESCRIBE TABLE`, and prepare the statement. In Node.js, pass `{ prepare: true }`.',
        ),
        queryErrors: ['wrong-type', 'invalid-value'],
      },
    ],
  },
  {
    kind: 'query',
    precedence: 'broad',
    messages: [
      'no viable alternative at input',
      'mismatched input … expecting',
      'Syntax error in CQL query',
      'extraneous input … expecting',
    ],
    meaning: 'The node cannot parse the statement.',
    causes: [
      cause(
        'It has a typo, a reserved word, SQL that CQL lacks, several statements in one request, or syntax of a newer version.',
        text`Look just before the position in the message. ${bySurface(nameCommand('check'), 'Foretell')} reads .cql files as your version does.`,
        'syntax/cql-unreadable',
        'syntax/cql-consistency-clause',
      ),
    ],
  },
  {
    kind: 'query',
    messages: [
      'ConsistencyLevel is only supported for writes',
      'You must use conditional updates for serializable writes',
      'Invalid consistency for conditional update',
      'is not supported as conditional update commit consistency',
      'Consistency level * is not supported for this operation',
    ],
    meaning: 'The server does not accept this consistency level for this request.',
    causes: [
      cause(
        'The level is meant for another kind of request, or the service offers only some levels.',
        'Use LOCAL_QUORUM. SERIAL and LOCAL_SERIAL belong in the serial consistency.',
        'consistency/level-refused',
      ),
    ],
  },
  {
    kind: 'query',
    messages: ['exceeds maximum supported expiration date', 'ttl is too large. requested'],
    meaning: 'The TTL is longer than the node can store.',
    causes: [
      cause(
        'It is above 20 years, or ends after the last date of the storage format, which is in January 2038 before 5.0.',
        'Use a shorter TTL in seconds, or 0 for none.',
        'cql/ttl-overflow',
      ),
    ],
  },
  {
    kind: 'query',
    precedence: 'broad',
    messages: ['Guardrail * violated'],
    meaning: 'The request is beyond a guardrail of the node.',
    causes: [
      cause('cassandra.yaml limits what the message names.', 'Change the request, or that guardrail on every node.'),
    ],
  },
  {
    kind: 'query',
    messages: ['Non PRIMARY KEY columns found in where clause', 'PRIMARY KEY part * found in SET part'],
    meaning: 'UPDATE and DELETE select rows by their primary key only, and cannot change it.',
    causes: [
      {
        ...cause(
          'The statement has another column in WHERE, or a key column in SET.',
          'Read the keys first, or use `IF` for a condition. To change a key, insert a new row.',
          'cql/query-rejected',
        ),
        queryErrors: ['non-key-restriction', 'key-changed'],
      },
    ],
  },
  {
    kind: 'query',
    messages: ['Batch with conditions cannot span multiple'],
    meaning: 'A batch with `IF` must stay within one partition of one table.',
    causes: [
      {
        ...cause(
          'It also writes elsewhere.',
          'Run the conditional statement first, and the others if it was applied.',
          'cql/query-rejected',
        ),
        queryErrors: ['batch-conditions'],
      },
    ],
  },
  {
    kind: 'query',
    messages: ['Aggregation query used without partition key', 'Aggregation query used on multiple partition keys'],
    precedence: 'notice',
    meaning: 'The query aggregates over many partitions, which may time out on a large table.',
    causes: [
      cause(
        'It has a function such as `count(*)`, and no single partition key.',
        'Restrict it to one partition. `nodetool tablestats` estimates the number of partitions.',
      ),
    ],
  },
  {
    kind: 'query',
    messages: ['field larger than field limit'],
    meaning: 'A value is larger than the limit of `COPY` in cqlsh.',
    causes: [
      cause(
        'The value is large, or a quote is not closed.',
        'Raise `field_size_limit` in the `[csv]` section of cqlshrc.',
      ),
    ],
  },
  {
    kind: 'query',
    messages: ['Failed to import * rows: ParseError'],
    meaning: '`COPY` cannot read some rows of the file.',
    causes: [
      cause(
        'The columns, the header, the delimiter or a format differ from what it expects.',
        'List the columns in the order of the file, and set `HEADER`, `DELIMITER` or `DATETIMEFORMAT`.',
      ),
    ],
  },
]
