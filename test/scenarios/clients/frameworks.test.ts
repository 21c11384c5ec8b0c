/** Tests the frameworks around the Java driver, settings without effect, and clients that are not read. */
import { describe, expect, test } from 'vitest'
import { buildChangeReport } from '../../../server/src/core/change-review/change-report.ts'
import { findBootVersion } from '../../../server/src/core/model/client-config/boot-version.ts'
import { wordFinding } from '../../support/worded-finding.ts'
import {
  driverFile,
  listClientFindings,
  listGaps,
  load,
  simulateWrites,
  springFile,
  twoDatacenters,
} from './client-fixtures.ts'

const resources = '#- shop/src/main/resources'
const bootParent = (version: string) =>
  `<parent><artifactId>spring-boot-starter-parent</artifactId>\n<version>${version}</version></parent>`
const pom = (version: string) => `#- shop/pom.xml\n<project>${bootParent(version)}</project>\n`
const oldFile = springFile('dc1').replace('cassandra:', 'data.cassandra:')
const service = (...lines: readonly string[]) =>
  `#- compose.yaml\nservices:\n  web:\n    build: ./shop\n    ${lines.join('\n    ')}\n`
const listHelp = (text: string) =>
  load(text)
    .findings.map(wordFinding)
    .flatMap(({ rule, help }) => (rule === 'client/setting-ignored' ? help : []))

describe('the version of Spring Boot', () => {
  const child = '<parent><artifactId>base</artifactId></parent><artifactId>shop</artifactId>'
  const bom = '<artifactId>spring-boot-dependencies</artifactId> <version>${boot.version}</version>'
  const plugin = (version: string) => `plugins { id("org.springframework.boot") version ${version} }`
  const catalog = 'gradle/libs.versions.toml'

  test.each<[string | undefined, Record<string, string>]>([
    ['2.3.4.RELEASE', { 'shop/pom.xml': `<!-- ${bootParent('3.0.0')} -->${bootParent('2.3.4.RELEASE')}` }],
    [
      '3.2.1',
      {
        'shop/pom.xml': child,
        'base/pom.xml': `<artifactId>base</artifactId><boot.version>3.2.1</boot.version>${bom}`,
      },
    ],
    [
      '2.7.1',
      {
        'shop/pom.xml': `${child}<boot.version>2.7.1<`,
        'pom.xml': `<artifactId>base</artifactId><boot.version>3.2.1<${bom}`,
      },
    ],
    [undefined, { 'shop/pom.xml': child, 'pom.xml': `${bootParent('3.2.1')}<artifactId>aggregator</artifactId>` }],
    [undefined, { 'shop/pom.xml': `${bootParent('3.2.1')}<artifactId>spring-boot-properties-migrator</artifactId>` }],
    ['3.3.0', { 'shop/build.gradle.kts': `// ${plugin('"2.7.0"')}\n${plugin('"3.3.0"')}` }],
    ['4.0.0', { 'settings.gradle.kts': plugin('bootVersion'), 'gradle.properties': 'bootVersion=4.0.0' }],
    [
      '2.6.2',
      { 'build.gradle': `ext { v = '2.6.2' }\nclasspath("org.springframework.boot:spring-boot-gradle-plugin:\${v}")` },
    ],
    [
      '3.1.0',
      {
        'shop/build.gradle': `implementation 'org.springframework.boot:spring-boot-starter'`,
        'build.gradle': `id 'org.springframework.boot' version '3.1.0' apply false`,
      },
    ],
    [
      '3.4.1',
      { [catalog]: 'spring-boot = "3.4.1"\nboot = { id = "org.springframework.boot", version.ref = "spring-boot" }' },
    ],
    [undefined, { [catalog]: 'a = "org.springframework.boot:2.7.1"\nb = "org.springframework.boot:3.4.1"' }],
    [undefined, { 'shop/settings.gradle': '', 'build.gradle': plugin('"3.3.0"') }],
  ])('is %s in %j', (version, files) => {
    const sources = Object.entries(files).map(([path, text]) => ({ path, text }))
    expect(findBootVersion('shop', sources)?.value).toBe(version)
  })

  test.each([
    ['3.0.0', oldFile],
    ['2.7.18', springFile('dc1')],
  ])('%s ignores the other prefix', (version, file) => {
    const text = twoDatacenters + pom(version) + file
    expect(listClientFindings(text)).toEqual(['warning client/setting-ignored application.yml'])
    expect(listGaps(text)).toEqual([expect.stringContaining('its contact points are ignored')])
  })

  test('an upgrade that loses the settings is a warning in `diff`', () => {
    const [before, after] = ['2.7.18', '3.5.6'].map(version => load(twoDatacenters + pom(version) + oldFile))
    expect(buildChangeReport(before!, after!, undefined).added.map(({ rule }) => rule)).toEqual([
      'client/setting-ignored',
    ])
  })

  test('a variable with the old prefix is reported, although the file has the property', () => {
    const compose = service('environment: [SPRING_DATA_CASSANDRA_CONTACT_POINTS=db4]')
    expect(listHelp(twoDatacenters + pom('3.5.6') + springFile('dc1') + compose)).toEqual([
      'Rename them to `SPRING_CASSANDRA_*`',
    ])
  })

  test.each([
    `${resources}/application.properties\nspring.data.cassandra.local-datacenter=dc1\n`,
    `${resources}/application.properties\nspring.data.cassandra.port=9042\nspring.cassandra.port=\${spring.data.cassandra.port}\n`,
    `${resources}/application.properties\nspring.data.cassandra.port=1\n#- shop/src/main/java/Db.java\n@Value("\${spring.data.cassandra.port}") int port;\n`,
  ])('the old prefix is no mistake in %j', files => {
    expect(listClientFindings(twoDatacenters + pom('3.5.6') + springFile('dc1') + files)).toEqual([])
  })

  test.each([
    ['3.0.4', []],
    ['3.5.6', ['error client/invalid-value application.yml']],
  ])('%s and `ssl: false`', (version, findings) => {
    expect(listClientFindings(twoDatacenters + pom(version) + springFile('dc1', 'ssl: false'))).toEqual(findings)
  })
})

test('Spring Boot 3 rejects `spring.profiles`', () => {
  const file = `${springFile('dc1')}---\nspring:\n  profiles: prod\n  cassandra.port: 9042\n`
  expect(listClientFindings(twoDatacenters + pom('3.5.6') + file)).toEqual([
    'error client/invalid-value application.yml',
  ])
})

test.each([
  [springFile('dc1', 'request.consistancy: all'), 'spring.cassandra.request.consistency'],
  [springFile('dc1', 'serialConsistencyLevel: serial'), 'spring.cassandra.request.serial-consistency'],
  [springFile('dc1', 'request: { pageSize: 5 }', 'ssl.enabled: false', 'keyspace: shop'), undefined],
  [
    springFile('dc1') + service('environment: [SPRING_CASSANDRA_CONSISTENCY=all]'),
    'SPRING_CASSANDRA_REQUEST_CONSISTENCY',
  ],
  [driverFile('basic.request.consistency-level = ALL'), 'datastax-java-driver.basic.request.consistency'],
  [driverFile('profiles.a { request { consistency = ALL } }'), 'datastax-java-driver.profiles.a.basic.request'],
  [driverFile('advanced.request.timeout = 5s'), 'datastax-java-driver.basic.request.timeout'],
  [driverFile('auth-provider.class = PlainTextAuthProvider'), 'datastax-java-driver.advanced.auth-provider.class'],
  [driverFile('basic.load-balancing-policy.weights = 3', 'advanced.request.trace.consistency = ONE'), undefined],
  [
    driverFile('consistency = ONE', 'profiles.a.basic.request.consistency = ${datastax-java-driver.consistency}'),
    undefined,
  ],
])('the key that was meant %#', (files, name) => {
  expect(listHelp(twoDatacenters + files)).toEqual(name ? [`Rename it to \`${name}\``] : [])
})

test.each([
  springFile('dc1', 'request.serial-consistency: local_quorum'),
  driverFile('basic.request.serial-consistency = ONE', 'basic.session-keyspace = other'),
])('a serial level that is none is reported once %#', file => {
  const findings = load(twoDatacenters + file).findings.filter(({ rule }) => /invalid-value|level-refused/.test(rule))
  expect(findings.map(({ severity }) => severity)).toEqual(['warning'])
})

describe('contact points on the own machine', () => {
  const compose = (...lines: readonly string[]) => `#- compose.yaml
services:
  db: { image: "cassandra:5.0", ports: ["9042:9042"] }
${lines.map(line => `  ${line}\n`).join('')}#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};
`
  const dial = (host: string) => springFile('east').replace('10.20.1.11, 10.20.1.12', host)
  const wrongDatacenter = 'error client/unknown-datacenter application.yml'

  test.each([
    ['localhost', ['web: { build: ./shop }'], ['warning client/localhost-in-container application.yml']],
    [
      'localhost',
      ['web: { build: ./shop, environment: [CASSANDRA_HOST=db] }'],
      ['info client/localhost-in-container application.yml'],
    ],
    ['localhost', ['web: { build: ./shop, network_mode: host }'], [wrongDatacenter]],
    ['localhost', ['web: { build: ./shop, network_mode: "service:db" }'], []],
    ['host.docker.internal', ['web: { build: ./shop }'], [wrongDatacenter]],
    ['""', [], ['info client/unknown-datacenter application.yml']],
  ])('%s with %j', (host, services, findings) => {
    expect(listClientFindings(compose(...services) + dial(host))).toEqual(findings)
  })
})

describe('the level comes from', () => {
  const all = 'spring.cassandra.request.consistency: all\n'
  const quarkus = `${resources}/application.properties
quarkus.cassandra.contact-points=db1:9042,db2:9042
quarkus.cassandra.local-datacenter=dc1
quarkus.cassandra.keyspace=shop
%dev.quarkus.cassandra.local-datacenter=datacenter1
`
  const mounted = (name: string) =>
    `#- site.yml\n${all}${service(`environment: [SPRING_CONFIG_${name}=file:/etc/site.yml]`, 'volumes: ["./site.yml:/etc/site.yml"]')}`

  test.each([
    [
      'the profile variant of an import',
      `${springFile('dc1')}  config.import: classpath:db.yml\n  profiles.active: prod\n${resources}/db.yml\na: b\n${resources}/db-prod.yml\n${all}`,
    ],
    [
      'an import that is named like a profile',
      `${springFile('dc1')}  config.import: application-db.yml\n${resources}/application-db.yml\n${all}`,
    ],
    ['an additional location', springFile('dc1', 'request.consistency: one') + mounted('ADDITIONAL_LOCATION')],
    [
      'application.properties of the driver',
      `${driverFile()}${resources}/application.properties\ndatastax-java-driver.basic.request.consistency=ALL\n`,
    ],
    [
      'application.json',
      `${driverFile()}${resources}/application.json\n{"datastax-java-driver": {"basic": {"request": {"consistency": "ALL"}}}}\n`,
    ],
    ['the profile prod of Quarkus', `${quarkus}%prod.quarkus.cassandra.request.consistency-level=ALL\n`],
    [
      'application.conf below Quarkus',
      `${quarkus}${resources}/application.conf\ndatastax-java-driver.basic.request.consistency = ALL\n`,
    ],
    ['a variable of Quarkus', quarkus + service('environment: [QUARKUS_CASSANDRA_REQUEST_CONSISTENCY_LEVEL=ALL]')],
    [
      'Micronaut',
      `${resources}/application.yml
cassandra.default.basic:
  contact-points: ["\${HOST:\`db1:9042\`}", "db2:9042"]
  session-keyspace: shop
  load-balancing-policy.local-datacenter: dc1
  request.consistency: ALL
`,
    ],
  ])('%s', (_, files) => {
    expect([simulateWrites(twoDatacenters + files, 'db4'), listGaps(twoDatacenters + files)]).toEqual([
      ['ALL from dc1 fails'],
      [],
    ])
  })

  test('nowhere if a location replaces the files', () => {
    expect(load(twoDatacenters + springFile('dc1') + mounted('LOCATION')).clusters[0]!.clients).toEqual([])
  })

  test.each([
    ['akka', '', 'QUORUM from dc1 fails'],
    [
      'pekko',
      'datastax-java-driver.profiles.pekko-persistence-cassandra-profile.basic.request.consistency = TWO',
      'TWO from dc1 survives',
    ],
  ])('the execution profile of the journal of %s', (toolkit, line, result) => {
    const journal = `${toolkit}.persistence { journal.plugin = "${toolkit}.persistence.cassandra.journal", cassandra.journal.keyspace = shop }\n`
    const text = `${twoDatacenters}${driverFile('basic.session-keyspace = null')}${journal}${line}\n`
    expect([simulateWrites(text, 'dc:dc2'), listGaps(text)]).toEqual([[result], []])
  })
})

describe('a client that is not read', () => {
  const variable = 'SPRING_CASSANDRA_REQUEST_CONSISTENCY'
  const known = twoDatacenters + springFile('dc1')
  const listFiles = (text: string) => load(text).coverage.notAnalyzed.map(({ file }) => file)

  test.each([
    ['compose.prod.yaml', `services:\n  web:\n    environment: [${variable}=ALL]`],
    [
      'compose.yaml',
      `services:\n  batch:\n    image: batch\n    profiles: [jobs]\n    environment: [${variable}=ALL]\n#- .env\nCOMPOSE_PROFILES=web`,
    ],
    ['compose.yaml', 'services:\n  api:\n    image: example/api\n    environment: [CASSANDRA_HOSTS=db1]'],
    ['chart/values.yaml', `env:\n  ${variable}: ALL`],
    ['chart/values.yaml', 'env:\n  CASSANDRA_HOST: db1'],
    ['deploy/shop.service', `[Service]\nEnvironment=${variable}=ALL`],
    ['shop/Dockerfile', `FROM eclipse-temurin\nENV ${variable}=ALL`],
    ['run.sh', 'java -Ddatastax-java-driver.basic.request.consistency=ALL -jar shop.jar'],
    ['api/src/main/resources/bootstrap.yml', 'spring:\n  cassandra:\n    contact-points: db1'],
    ['api/config.yml', 'cassandra:\n  contactPoints: [db1]'],
    ['api/application.conf', 'cassandra-journal.contact-points = ["db1"]'],
  ])('is listed in %s until a workload describes it: %j', (path, content) => {
    const text = `${known}#- ${path}\n${content}\n`
    expect(listFiles(text)).toEqual([path])
    expect(listFiles(`${text}#- foretell.yaml\nworkloads: [{ keyspace: shop, write: ALL }]\n`)).toEqual([])
  })

  test.each([
    ['shop/src/test/resources/bootstrap.yml', 'spring.cassandra.contact-points: db1'],
    ['examples/values.yaml', `${variable}: ALL`],
    ['.env.example', `${variable}=ALL`],
    ['.github/workflows/build.yml', `env:\n  ${variable}: ALL`],
    ['deploy/shop.service', `[Service]\n# Environment=${variable}=ALL`],
    ['compose.yaml', `services:\n  shop:\n    image: shop\n    environment: [${variable}=ALL]`],
    [
      'compose.yaml',
      'services:\n  repair:\n    image: thelastpickle/cassandra-reaper\n    environment: [REAPER_CASS_CONTACT_POINTS=db1]',
    ],
    ['grafana.yaml', 'contactPoints:\n  - name: cassandra-team'],
  ])('is not seen in %s: %j', (path, content) => {
    expect(listFiles(`${known}#- ${path}\n${content}\n`)).toEqual([])
  })

  test('`diff` lists it only if the edit adds or changes it', () => {
    const unit = (level: string) => `${known}#- shop.service\nEnvironment=${variable}=${level}\n`
    const listEditGaps = (before: string, after: string) =>
      buildChangeReport(load(before), load(after), undefined).coverage.notAnalyzed.map(({ file }) => file)
    expect(listEditGaps(unit('ONE'), `${unit('ONE')}#- dc1/*/cassandra.yaml (patch)\nconcurrent_reads: 64\n`)).toEqual(
      [],
    )
    expect(listEditGaps(unit('ONE'), unit('ALL'))).toEqual(['shop.service'])
    expect(listEditGaps(known, unit('ALL'))).toContain('shop.service')
  })

  test('a location that is not mounted is listed', () => {
    expect(listGaps(known + service('command: --spring.config.location=/etc/shop/'))).toEqual([
      expect.stringContaining('at this location was not read'),
    ])
  })
})
