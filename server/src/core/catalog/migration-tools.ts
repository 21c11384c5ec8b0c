/** What each migration tool does with a folder of scripts. test/conformance/migration-tools confirms it. */

export type MigrationToolName = 'Flyway' | 'golang-migrate' | 'cassandra-migration'

/** What cqlsh can run, but a tool may send in a way that Cassandra rejects. */
export type SendFault =
  | 'second-statement'
  | 'comment-semicolon'
  | 'string-semicolon'
  | 'dollar-semicolon'
  | 'batch-semicolon'
  | 'last-comment'
  | 'comment-at-end'
  | 'only-comments'
  | 'empty-script'
  | 'use'
  | 'cqlsh-command'

export type ToolOption =
  | 'locations'
  | 'keyspace'
  /** At their defaults, these two let the tool create its keyspace with SimpleStrategy and RF 1. */
  | 'createsKeyspace'
  | 'replication'
  | 'level'
  | 'multiStatement'
  | 'driver'
  | 'outOfOrder'
  | 'validates'
  | 'ignoresMissing'
  | 'duplicates'
  | 'suffixes'
  | 'prefix'
  | 'separator'
  | 'refusesNames'

export interface MigrationTool {
  /** The names of the scripts that it runs. Captures the version and the title. */
  readonly namePattern: RegExp
  /** Those of them that no other tool uses, so that a name alone shows the tool. */
  readonly ownNamePattern?: RegExp
  /** The scripts that undo a migration, and may have its version. */
  readonly rollbackPattern?: RegExp
  /** Returns the name without its extension. */
  readonly formatName: (version: string, title: string) => string
  /** The end of the path of the folder that it reads by default. */
  readonly defaultFolder?: string
  /** What it does about a script with another name, and about a new one below the highest version that has run. */
  readonly misnamed: 'skips' | 'refuses'
  readonly lowerVersion: 'skips' | 'refuses'
  /** Set if it stores checksums. It is the command that updates them. */
  readonly repairCommand?: string
  /** The faults of each value of `multiStatement` and `driver`, and those that it has `always`. */
  readonly faults: Readonly<Record<string, readonly SendFault[]>>
  /** A text that runs or configures the tool, and one that does so for Cassandra. */
  readonly sign: RegExp
  readonly cassandraSign: RegExp
  /** The keys of each option, in lower case and without separators, and its default. */
  readonly options: { readonly [O in ToolOption]?: readonly [keys: string, fallback?: string] }
}

export const migrationTools: { readonly [N in MigrationToolName]: MigrationTool } = {
  Flyway: {
    namePattern: /^V(\d[\d._]{0,40}?)(?:__(.{0,255}))?\.\w{1,9}$/,
    ownNamePattern: /^V(\d[\d._]{0,40}?)__/,
    rollbackPattern: /^U\d[\d._]{0,40}?__/,
    formatName: (version, title) => `V${version}__${title}`,
    misnamed: 'skips',
    lowerVersion: 'refuses',
    repairCommand: 'flyway repair',
    faults: { jdbc: ['batch-semicolon', 'comment-semicolon', 'dollar-semicolon', 'comment-at-end'] },
    sign: /flyway|out[_-]?of[_-]?order/i,
    cassandraSign: /jdbc:cassandra:|(?:\burl|FLYWAY_URL)["' =:>]{1,9}cassandra:\/\/|flyway-database-(?:nc-)?cassandra/,
    options: {
      locations: ['locations'],
      keyspace: ['defaultschema schemas'],
      createsKeyspace: ['createschemas', 'true'],
      outOfOrder: ['outoforder allowoutoforder', 'false'],
      validates: ['validateonmigrate', 'true'],
      ignoresMissing: ['ignoremigrationpatterns ignoreignoredmigrations', 'false'],
      suffixes: ['sqlmigrationsuffixes sqlmigrationsuffix'],
      prefix: ['sqlmigrationprefix', 'V'],
      separator: ['sqlmigrationseparator', '__'],
      refusesNames: ['validatemigrationnaming', 'false'],
    },
  },
  'golang-migrate': {
    namePattern: /^(\d{1,40})_(.{0,255})\.(?:up|down)\.[\w.]{1,20}$/,
    ownNamePattern: /^(\d{1,40})_(?!\d{1,40}[_.]).{0,255}\.(?:up|down)\.\w{1,9}$/,
    rollbackPattern: /\.down\./,
    formatName: (version, title) => `${version}_${title}.up`,
    misnamed: 'skips',
    lowerVersion: 'skips',
    faults: {
      always: ['use', 'cqlsh-command', 'only-comments'],
      false: ['second-statement', 'empty-script'],
      true: [
        'batch-semicolon',
        'comment-semicolon',
        'string-semicolon',
        'dollar-semicolon',
        'last-comment',
        'comment-at-end',
      ],
    },
    sign: /(?:golang-migrate|mattes|migrate)\/migrate|x-multi-statement|[\s"']--?database[\s="']/,
    cassandraSign: /(?<!jdbc:)cassandra:\/\/|\/database\/cassandra"/,
    options: {
      multiStatement: ['xmultistatement multistatementenabled', 'false'],
      level: ['consistency', 'ALL'],
    },
  },
  'cassandra-migration': {
    namePattern: /^(\d{1,9}|1\d{9}|20\d{8})_(.{0,255})\.\w{1,9}$/,
    formatName: (version, title) => `${version}_${title}`,
    defaultFolder: 'resources/cassandra/migration',
    misnamed: 'refuses',
    lowerVersion: 'skips',
    faults: { always: ['batch-semicolon', 'dollar-semicolon', 'cqlsh-command'] },
    sign: /org\.cognitor|cassandra\.migration\.(?:keyspace-?name|script-?location)/i,
    cassandraSign: /cassandra/,
    options: {
      locations: ['scriptlocations scriptlocation migrationrepository'],
      keyspace: ['keyspacename'],
      createsKeyspace: ['', 'true'],
      replication: ['replicationfactor networkstrategy', '1'],
      duplicates: ['strategy ignoreduplicatescollector', 'FAIL_ON_DUPLICATES'],
      suffixes: ['', '.cql'],
    },
  },
}

export const migrationToolNames = Object.keys(migrationTools) as readonly MigrationToolName[]
