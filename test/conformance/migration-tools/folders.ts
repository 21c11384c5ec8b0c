/** Small projects with awkward migrations. Each has a first script that creates a table, and adds the column `total`. */

export const address = '127.0.77.1:19042'

export type Files = Readonly<Record<string, string>>

export interface Project {
  readonly name: string
  /** The keyspace that its settings name. It exists already, unless the scripts create it. */
  readonly keyspace: string
  /** The revision that has been applied before. */
  readonly base?: Files
  readonly files: Files
}

interface Setup {
  readonly folder: string
  readonly nameScript: (version: number) => string
  readonly configure: (keyspace: string, option?: string) => Files
}

const createGolangSetup = (query: string): Setup => ({
  folder: 'migrations',
  nameScript: version => `00000${version}_step.up.cql`,
  configure: (keyspace, option = '') => ({
    Makefile: `migrate:\n\tmigrate -path migrations -database "cassandra://${address}/${keyspace}?timeout=60s&connect-timeout=60s${query}${option}" up\n`,
  }),
})

export const setups = {
  'golang-migrate': createGolangSetup(''),
  'golang-migrate with x-multi-statement': createGolangSetup('&x-multi-statement=true'),
  Flyway: {
    folder: 'migrations',
    nameScript: version => `V${version}__step.cql`,
    configure: (keyspace, option = 'flyway.sqlMigrationSuffixes=.cql') => ({
      'flyway.conf': [
        `flyway.url=jdbc:cassandra://${address}?localdatacenter=dc1&requesttimeout=60000`,
        `flyway.defaultSchema=${keyspace}`,
        'flyway.locations=filesystem:migrations',
        `${option}\n`,
      ].join('\n'),
    }),
  },
  'cassandra-migration': {
    folder: 'src/main/resources/cassandra/migration',
    nameScript: version => `${version}_step.cql`,
    configure: (keyspace, option = '') => ({
      'src/main/resources/application.properties': `cassandra.migration.keyspace-name=${keyspace}\n${option}\n`,
    }),
  },
} as const satisfies Readonly<Record<string, Setup>>

type SetupName = keyof typeof setups

const create = 'CREATE TABLE orders (id int PRIMARY KEY, note text);\n'
const add = 'ALTER TABLE orders ADD total int;'
const addOther = 'ALTER TABLE orders ADD tax int;'
const insert = (note: string) => `INSERT INTO orders (id, note) VALUES (1, ${note})`

/** The second script of a project. One that does not add the column is followed by a third. */
const scripts: Files = {
  'one statement': `${add}\n`,
  'two statements': `${addOther}\n${add}\n`,
  'a comment above': `-- in cents\n${add}\n`,
  'a comment inside': 'ALTER TABLE orders -- in cents\n  ADD total int;\n',
  'a block comment': `/* in\n   cents */\n${add}\n`,
  'a comment line after the only statement': `${add}\n-- in cents\n`,
  'a block comment after the only statement': `${add} /* in cents */\n`,
  'two statements, each followed by a comment': `${addOther} -- in percent\n${add} -- in cents\n`,
  'a semicolon in a comment above': `-- in cents; never null\n${add}\n`,
  'a semicolon in a comment inside': 'ALTER TABLE orders -- in cents; never null\n  ADD total int;\n',
  'a semicolon in a block comment': `/* in cents; never null */\n${add}\n`,
  'a semicolon in a comment with slashes': `// in cents; never null\n${add}\n`,
  'a semicolon in a last comment': `${add}\n-- in cents; never null\n`,
  'a statement that is commented out': `-- ${addOther}\n${add}\n`,
  'two statements, an apostrophe in a comment': `-- the customer's tax\n${addOther}\n${add}\n`,
  'an apostrophe in a comment with slashes': `// the customer's total\n${add}\n`,
  'a semicolon in a string': `${insert("'paid; sent'")};\n`,
  'two statements, a semicolon in a string': `${insert("'paid; sent'")};\n${add}\n`,
  'a semicolon between dollars': `${insert('$$paid; sent$$')};\n`,
  'two statements, a URL in a string': `${insert("'https://example.com/a'")};\n${add}\n`,
  'a batch with inner semicolons': `BEGIN BATCH\n  ${insert("'a'")};\n  ${insert("'b'")};\nAPPLY BATCH;\n`,
  'a batch without inner semicolons': `BEGIN BATCH\n  ${insert("'a'")}\n  ${insert("'b'")}\nAPPLY BATCH;\n`,
  'no final semicolon': 'ALTER TABLE orders ADD total int\n',
  'no final semicolon, and a comment': 'ALTER TABLE orders ADD total int\n-- in cents\n',
  'USE first': `USE KEYSPACE_NAME;\n${add}\n`,
  'CONSISTENCY first': `CONSISTENCY QUORUM;\n${add}\n`,
  'only a comment': '-- nothing to do\n',
  'an empty script': '',
}

/** The name of the second script, and an option of the tool. */
const names: readonly (readonly [SetupName, name: string, option?: string])[] = [
  ['golang-migrate', '000002_total.cql'],
  ['golang-migrate', '000002-total.up.cql'],
  ['golang-migrate', '000002_total_up.cql'],
  ['golang-migrate', '2_total.up.sql'],
  ['golang-migrate', '000001_total.up.cql'],
  ['golang-migrate', '000001_0900_total.up.cql'],
  ['Flyway', 'V2_total.cql'],
  ['Flyway', 'v2__total.cql'],
  ['Flyway', '2__total.cql'],
  ['Flyway', 'V2.cql'],
  ['Flyway', 'V2__total.sql'],
  ['Flyway', 'V1.1__total.cql'],
  ['Flyway', 'R__total.cql'],
  ['Flyway', 'V1__total.cql'],
  ['Flyway', 'V2_total.cql', 'flyway.sqlMigrationSuffixes=.cql\nflyway.validateMigrationNaming=true'],
  ['Flyway', 'V2__total.cql', ''],
  ['cassandra-migration', 'V2_total.cql'],
  ['cassandra-migration', '2-total.cql'],
  ['cassandra-migration', '2.1_total.cql'],
  ['cassandra-migration', '20260301090000_total.cql'],
  ['cassandra-migration', 'total.cql'],
  ['cassandra-migration', '2_total.sql'],
  ['cassandra-migration', '002_total.cql'],
  ['cassandra-migration', '1_total.cql'],
]

interface Draft {
  readonly name: string
  readonly setup: SetupName
  readonly option?: string | undefined
  readonly base?: Files
  readonly scripts: Files
}

function listDrafts(setup: SetupName): readonly Draft[] {
  const [first, second, third] = [1, 2, 3].map(setups[setup].nameScript) as [string, string, string]
  const start = { [first]: create }
  const applied = { ...start, [second]: `${add}\n` }
  const lower = { base: { ...start, [third]: addOther }, scripts: { ...applied, [third]: addOther } }
  const edit = (name: string, text: string) => ({ name, base: applied, scripts: { ...applied, [second]: text } })
  const own: Readonly<Record<SetupName, readonly Omit<Draft, 'setup'>[]>> = {
    'golang-migrate': [
      { name: 'a rollback', scripts: { ...applied, '000002_step.down.cql': 'ALTER TABLE orders DROP total;\n' } },
      { name: 'two rollbacks', scripts: { ...applied, '2_a.down.cql': addOther, '2_b.down.cql': addOther } },
    ],
    'golang-migrate with x-multi-statement': [],
    Flyway: [
      { name: 'outOfOrder', ...lower, option: 'flyway.sqlMigrationSuffixes=.cql\nflyway.outOfOrder=true' },
      edit('new line ends and a byte order mark in an applied script', `\ufeff${add}\r\n`),
      edit('a blank line in an applied script', `\n${add}\n\n`),
      edit('an indented line in an applied script', `  ${add}\n`),
      { name: 'an applied script is renamed', base: applied, scripts: { ...start, 'V2__total.cql': `${add}\n` } },
    ],
    'cassandra-migration': [
      { name: 'a rollback', scripts: { ...applied, '2_step.down.cql': 'ALTER TABLE orders DROP total;\n' } },
      {
        name: 'IGNORE_DUPLICATES',
        option: 'cassandra.migration.strategy=IGNORE_DUPLICATES',
        scripts: { ...applied, '2_same.cql': `${add}\n` },
      },
    ],
  }
  const drafts: readonly Omit<Draft, 'setup'>[] = [
    ...Object.entries(scripts).map(([name, text]) => ({
      name,
      scripts: { ...start, [second]: text, ...(text.includes('ADD total') ? {} : { [third]: add }) },
    })),
    ...names
      .filter(([owner]) => owner === setup)
      .map(([, name, option]) => ({
        name: option === undefined ? name : `${name} with ${option.split('\n').at(-1) || 'the default suffix'}`,
        option,
        scripts: { ...start, [name]: add },
      })),
    { name: 'a lower version is added', ...lower },
    edit('a comment is added to an applied script', `-- in cents\n${add}\n`),
    ...own[setup],
  ]
  return drafts.map(draft => ({ ...draft, setup }))
}

export function createProject({ name, setup, option, base, scripts: own }: Draft, keyspace: string): Project {
  const { folder, configure }: Setup = setups[setup]
  const toFiles = (texts: Files): Files => ({
    ...configure(keyspace, option),
    ...Object.fromEntries(
      Object.entries(texts).map(([file, text]) => [`${folder}/${file}`, text.replace('KEYSPACE_NAME', keyspace)]),
    ),
  })
  return { name: `${setup}: ${name}`, keyspace, files: toFiles(own), ...(base && { base: toFiles(base) }) }
}

export const projects: readonly Project[] = (Object.keys(setups) as SetupName[])
  .flatMap(listDrafts)
  .map((draft, i) => createProject(draft, `k${i}`))

/** Projects whose first script would create the keyspace with RF 3. */
export const keyspaceProjects: readonly Project[] = (['Flyway', 'cassandra-migration'] as const).map((setup, i) => {
  const keyspace =
    "CREATE KEYSPACE IF NOT EXISTS KEYSPACE_NAME WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};\n"
  const scripts = { [setups[setup].nameScript(1)]: keyspace + create }
  return createProject({ name: 'a script creates the keyspace', setup, scripts }, `created${i}`)
})

/** Projects whose keyspace has two replicas, and that migrate again while one is down. */
export const outageProjects: readonly Project[] = ['', '&consistency=ONE'].map((option, i) => {
  const scripts = { [setups['golang-migrate'].nameScript(1)]: create }
  const name = `a replica is down${option.replace('&', ', with ')}`
  return createProject({ name, setup: 'golang-migrate', option, scripts }, `outage${i}`)
})
