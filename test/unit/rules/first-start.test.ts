/** Tests the rules about the first start of a small deployment, above all that they are silent without proof. */
import { describe, expect, test } from 'vitest'
import { getFindings } from '../../support/check.ts'

const listSeverities = (rule: string, text: string) => getFindings(rule, text).map(({ severity }) => severity)
const compose = (...services: readonly string[]) =>
  `#- compose.yaml\nservices:\n${services.map(service => `  ${service}\n`).join('')}`
const createKeyspace = (name: string) =>
  `CREATE KEYSPACE IF NOT EXISTS ${name} WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};`

describe('deploy/server-not-started', () => {
  const find = (text: string) => listSeverities('deploy/server-not-started', text)
  const service = (name: string, rest: string) => `${name}: { image: "cassandra:4.1", ${rest} }`
  const script = (text: string) =>
    `${compose(service('db', 'volumes: ["./init.sh:/init.sh"], command: bash /init.sh'))}#- init.sh\n${text}\n`

  test.each([
    compose(service('cassandra', `command: "bash -c 'sleep 30 && cqlsh -f /schema.cql'"`)),
    compose(service('store', 'expose: [9042], entrypoint: [nodetool, status]')),
    compose(service('a', 'environment: { CASSANDRA_SEEDS: b }'), service('b', 'command: cqlsh')),
    compose(service('a', 'ports: ["9042:9042"]'), service('b', 'ports: ["9043:9042"], command: cqlsh')),
    script('until cqlsh -e "DESCRIBE KEYSPACES"; do\n  sleep 5\ndone\ncqlsh -f /schema.cql'),
  ])('warns if only a tool runs: %#', text => expect(find(text)).toEqual(['warning']))

  test.each([compose(service('db', 'command: bash')), script('cqlsh -f /schema.cql &\nsupervisord')])(
    'informs if something else may start the server: %#',
    text => expect(find(text)).toEqual(['info']),
  )

  test.each([
    compose(service('shell', 'command: cqlsh db.example.org')),
    compose(service('store', 'expose: [9042]'), service('db', 'expose: [9042], command: cqlsh store')),
    script('(sleep 60; cqlsh -f /schema.cql) &\nexec docker-entrypoint.sh cassandra -f'),
  ])('is silent for a client or a server: %#', text => expect(find(text)).toEqual([]))
})

describe('deploy/init-scripts-ignored', () => {
  const find = (text: string) =>
    listSeverities('deploy/init-scripts-ignored', `${text}\n#- cql/init.cql\n${createKeyspace('shop')}\n`)
  const db = (rest = '', image = 'cassandra:5.0') =>
    `db: { image: "${image}", volumes: ["./cql:/docker-entrypoint-initdb.d"], ${rest} }`
  const apply = 'cqlsh -f /docker-entrypoint-initdb.d/init.cql'

  test.each([
    compose(db()),
    compose(db(`healthcheck: { test: "cqlsh -e 'DESCRIBE KEYSPACES'" }`)),
    `${compose(db())}#- README.md\nThe image runs init.cql from /docker-entrypoint-initdb.d. Connect with cqlsh.`,
    `${compose(db())}#- cql/load.sh\n${apply}`,
    `${compose('db: { build: . }')}#- Dockerfile\nFROM cassandra:5.0\nCOPY cql/init.cql /docker-entrypoint-initdb.d/`,
  ])('warns: %#', text => expect(find(text)).toEqual(['warning']))

  test.each([
    compose(db('', 'bitnami/cassandra:5.0')),
    compose(db('', 'acme/cassandra:5.0')),
    compose(db(`healthcheck: { test: "${apply}" }`)),
    compose(db(`command: "bash -c '(sleep 60; ${apply}) & docker-entrypoint.sh cassandra -f'"`)),
    compose(
      db(),
      'setup: { image: "cassandra:5.0", volumes: ["./cql:/cql"], command: [cqlsh, db, -f, /cql/init.cql] }',
    ),
    compose(db(), 'migrate: { image: acme/migrate, volumes: ["./cql:/migrations"] }'),
    `${compose(db())}#- Makefile\nschema:\n\tdocker compose exec db ${apply}`,
    `${compose(db())}#- README.md\nThen run \`docker compose exec -T db cqlsh < cql/init.cql\`.`,
    `${compose(db())}#- load.sh\nfor f in cql/*; do\n  cqlsh \\\n    -f "$f"\ndone`,
    `${compose(db())}#- app.py\nfor statement in open("cql/init.cql"):\n    session.execute(statement)`,
  ])('is silent if something may apply the script: %#', text => expect(find(text)).toEqual([]))
})

describe('client/keyspace-not-created', () => {
  const client = (host = 'db', keyspace = 'shop') => `#- src/main/resources/application.properties
spring.cassandra.contact-points=${host}
spring.cassandra.local-datacenter=datacenter1
spring.cassandra.keyspace-name=${keyspace}
`
  const db = 'db: { image: "cassandra:5.0", ports: ["9042:9042"] }'
  const project = (...services: readonly string[]) => compose(db, 'shop: { build: . }', ...services) + client()
  const setup = 'setup: { image: "cassandra:5.0", volumes: ["./init.cql:/init.cql"], command: cqlsh db -f /init.cql }'
  const find = (text: string) => listSeverities('client/keyspace-not-created', text)

  test.each([
    project(),
    project('cache: { image: "redis:7" }'),
    compose(db) + client('localhost'),
    `${project()}#- src/test/java/ShopTest.java\nclass ShopTest { String s = "${createKeyspace('shop')}"; }`,
    `${compose(db)}#- app.py\nfrom cassandra.cluster import Cluster\nsession = Cluster(["localhost"]).connect("shop")`,
  ])('warns: %#', text => expect(find(text)).toEqual(['warning']))

  test('suggests the keyspace that a script does create', () => {
    const findings = getFindings(
      'client/keyspace-not-created',
      `${project(setup)}#- init.cql\n${createKeyspace('shops')}`,
    )
    expect(findings).toMatchObject([{ help: expect.stringContaining('Use keyspace `shops`') }])
  })

  test.each([
    project(setup),
    project('tool: { image: acme/tool }'),
    project('worker: { build: worker }'),
    `${project()}#- README.md\nRun \`create keyspace shop\` first.`,
    `${project()}#- pom.xml\n<project><artifactId>cassandra-migration</artifactId></project>`,
    `${project()}#- src/main/java/Config.java\nclass Config { Object s = CreateKeyspaceSpecification.createKeyspace(name); }`,
    `${project()}#- src/main/java/Config.java\nclass Config { String s = "CREATE KEYSPACE " + name + " WITH " + rest; }`,
    compose(db) + client('db', '${KEYSPACE:shop}'),
    compose(db) + client('db', 'system'),
    `${compose('db: { image: "cassandra:5.0", volumes: ["data:/var/lib/cassandra"] }')}volumes: { data: { external: true } }\n${client()}`,
    compose('db: { image: "bitnami/cassandra:5.0", volumes: ["./init:/docker-entrypoint-initdb.d"] }') + client(),
    compose(
      db,
      'shop: { image: acme/shop, environment: { SPRING_CASSANDRA_CONTACT_POINTS: db, SPRING_CASSANDRA_KEYSPACE_NAME: shop } }',
    ),
    `#- cluster: 1x3\n${client('10.20.1.11')}`,
  ])('is silent if the keyspace may exist: %#', text => expect(find(text)).toEqual([]))
})
