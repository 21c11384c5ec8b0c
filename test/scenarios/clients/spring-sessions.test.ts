/** Spring applications that build their own session, or create their keyspace with Spring Data's builder. */
import { describe, expect, test } from 'vitest'
import { getRingReplication } from '../../../server/src/core/model/client/workload.ts'
import { formatReplication } from '../../../server/src/core/simulation/scenario/replication-option.ts'
import { getSpanText } from '../../../server/src/core/source/span.ts'
import { getFindings } from '../../support/check.ts'
import { java, load, readClients, twoDatacenters } from './client-fixtures.ts'

const properties = (lines: string, name = 'application.properties') => `#- shop/src/main/resources/${name}\n${lines}\n`
const settings = properties(`spring.cassandra.contact-points=10.20.1.11
spring.cassandra.keyspace-name=shop
spring.cassandra.request.consistency=ALL`)
const value = (key: string, declaration: string) => `@Value("\${${key}}") private ${declaration};`

const subclass = (body = '', annotation = '') =>
  java(
    `import org.springframework.data.cassandra.core.cql.keyspace.*;
@Configuration ${annotation}
class Db extends AbstractCassandraConfiguration {
  ${value('spring.cassandra.keyspace-name', 'String name')}
  ${value('spring.cassandra.contact-points', 'String hosts')}
  protected String getKeyspaceName() { return name; }
  protected String getContactPoints() { return hosts; }
  protected String getLocalDataCenter() { return "dc1"; }
  ${body}
}`,
    'org.springframework.data.cassandra.config.AbstractCassandraConfiguration',
  )
const bean = (head: string) =>
  java(`@Configuration class Db { ${head} { return CqlSession.builder().withKeyspace("shop").build(); } }`)

const listLevels = (text: string) => readClients(text).map(client => client.split(' | ').at(-1))
const listIgnored = (text: string) =>
  getFindings('client/setting-ignored', twoDatacenters + text).map(
    ({ severity, span }) => `${severity} ${getSpanText(span)}`,
  )

describe('an application with its own session', () => {
  test('is one client, with the properties that its code reads', () => {
    expect(readClients(settings + subclass())).toEqual(['10.20.1.11:9042 | shop | dc1 | inferring | LOCAL_ONE'])
    expect(listIgnored(settings + subclass())).toEqual(['info spring.cassandra.request.consistency'])
    expect(listLevels(settings + bean('@Bean CqlSession open()'))).toEqual(['LOCAL_ONE'])
  })

  test('has a further client for a profile that changes one of those', () => {
    const west = properties('spring.cassandra.contact-points=10.20.2.11', 'application-west.properties')
    const quiet = properties('logging.level.root=WARN', 'application-quiet.properties')
    expect(readClients(settings + west + quiet + subclass()).map(client => client.split(':')[0])).toEqual([
      '10.20.1.11',
      '10.20.2.11',
    ])
  })

  test('is not told to set the datacenter in its properties', () => {
    expect(
      getFindings('client/unknown-datacenter', twoDatacenters + settings + subclass('CassandraProperties all;')),
    ).toEqual([])
  })

  test('still loads application.conf', () => {
    const file = properties(
      'datastax-java-driver { basic.request.consistency = QUORUM, profiles.audit.basic.request.consistency = ALL }',
      'application.conf',
    )
    expect(listLevels(settings + file + subclass())).toEqual(['QUORUM,execution profile audit'])
  })

  test('gets a level from a property that its code passes on', () => {
    const body = `${value('spring.cassandra.request.consistency', 'String level')}
  Object options() { return DriverConfigLoader.programmaticBuilder().withString(DefaultDriverOption.REQUEST_CONSISTENCY, level); }`
    expect(listLevels(settings + subclass(body))).toEqual(['ALL'])
  })

  test.each([
    ["takes Boot's builder", bean('@Bean CqlSession open(CqlSessionBuilder builder)')],
    ["takes Boot's loader", subclass('@Autowired DriverConfigLoader loader;')],
    ["takes Boot's properties", subclass('private final CassandraProperties all;')],
    ['reads the level in another way', subclass(value('spring.cassandra.request.consistency', 'String level'))],
    ['builds it only in one profile', subclass('', '@Profile("local")')],
    ['does not make it a bean', bean('@Bean Runner migrate(CqlSession other)')],
  ])('keeps both levels if it %s', (_, code) => {
    expect(listLevels(settings + code)).toEqual(['ALL', 'LOCAL_ONE'])
    expect(listIgnored(settings + code)).toEqual([])
  })
})

describe("Spring Data's keyspace builder", () => {
  const readReplication = (calls: string, files: string) => {
    const body = `${value('shop.copies:1', 'int copies')}
  List<Object> getKeyspaceCreations() {
    var keyspace = CreateKeyspaceSpecification.createKeyspace(getKeyspaceName()).ifNotExists()${calls};
    return List.of(keyspace);
  }`
    const [keyspace] = load(`#- cluster: 2x3\n${settings}${files}\n${subclass(body)}`).keyspaces
    expect(keyspace!.name).toBe('shop')
    const replication = getRingReplication(keyspace!)
    return replication && formatReplication(replication)
  }
  const injected = '.withSimpleReplication(copies)'

  test.each([
    ['.withSimpleReplication(3L)', '', 'SimpleStrategy, RF 3'],
    ['.withSimpleReplication()', '', 'SimpleStrategy, RF 1'],
    [';\n    keyspace.withSimpleReplication(2)', '', 'SimpleStrategy, RF 2'],
    [
      '.withNetworkReplication(DataCenterReplication.of("dc1", 3), DataCenterReplication.of("dc2", 2))',
      '',
      'RF dc1: 3, dc2: 2',
    ],
    [injected, '', 'SimpleStrategy, RF 1'],
    [injected, 'shop.copies=3', 'SimpleStrategy, RF 3'],
    [injected, properties('shop.copies=3', 'application-prod.properties'), undefined],
    [injected, 'shop.copies=3\n#- .env\nSHOP_COPIES=1', undefined],
    [';\n    if (isLarge)\n      keyspace.withSimpleReplication(3)', '', undefined],
    ['.withNetworkReplication(sites)', '', undefined],
  ])('%s %s', (calls, files, expected) => {
    expect(readReplication(calls, files)).toBe(expected)
  })
})
