/** Tests which columns of entities are compared with their tables. */

import { expect, test } from 'vitest'
import { getFindings } from '../../support/check.ts'
import { check, file } from './query-fixtures.ts'

const spring = 'org.springframework.data.cassandra.core.mapping.*'
const driver3 = 'com.datastax.driver.mapping.annotations.*'
const driver4 = 'com.datastax.oss.driver.api.mapper.annotations.*'
const entity = (imported: string, code: string, path = 'User.java') =>
  file(`app/${path}`, `import ${imported};\n${code}`)
const user = (members: string, head = '@Table("users")') =>
  entity(spring, `${head}\npublic class User {\n${members}\n}`)
const typo = '@Column("nmae") String name;'

test.each([
  user(`@PrimaryKey("id") String id; @NotNull ${typo}`),
  user('@PrimaryKey("nmae") private UUID id;'),
  user('@PrimaryKeyColumn(ordinal = 0, name = "nmae") String id;'),
  user('static final String NAME = "nmae";\n@Column(value = NAME) String name;'),
  user(typo, '@Data @Table(value = "Users", keyspace = "shop") @Builder'),
  entity(spring, '@Table("users") record User(@Column("nmae") String name) {}'),
  entity(spring, '@Table("users")\ndata class User(@field:Column("nmae") val name: String)', 'User.kt'),
  entity(driver3, '@Table(keyspace = "shop", name = "users") class User { @Column(name = "nmae") String name; }'),
  entity(driver4, '@Entity @CqlName("users") class User { @CqlName("nmae") String getName() {} }'),
])('a missing column is reported: %s', text => expect(check(text)).toBe('nmae 0/0'))

test.each([
  user('@Column("NAME") String name; @Column String id; String tags;'),
  user(`@Transient ${typo}`),
  user('@PrimaryKey("nmae") UserKey key;'),
  user(`@UserDefinedType static class Address { ${typo} }`),
  user(`// ${typo}`),
  user(typo, '@Table'),
  user(typo, '@Table("readers")'),
  user(typo, '@Table(value = "users", keyspace = "archive")'),
  user(typo, 'import jakarta.persistence.Column;\n@Table("users")'),
  user(typo) + file('old/schema.cql', 'CREATE TABLE shop.users (id text PRIMARY KEY, nmae text);'),
  entity(spring, `@Table("users") class User { ${typo} }`, 'UserTest.java'),
  entity(
    spring,
    '@Table("users")\nclass User(val id: String)\nclass Other(@Column("nmae") val name: String)',
    'User.kt',
  ),
  entity(driver4, '@Entity @CqlName("users") class User { @Computed("ttl(name)") @CqlName("nmae") int ttl; }'),
  entity(driver4, '@Entity @CqlName("users") class User { @CqlName("nmae") String name; }') +
    file('types.cql', 'CREATE TYPE shop.users (nmae text);'),
])('nothing is reported: %s', text => expect(check(text)).toBe('0/0'))

test('a change names the entity that a dropped column breaks', () => {
  const findings = getFindings(
    'client/entity-column-missing',
    `${file('db/V1__users.cql', 'CREATE TABLE users (id text PRIMARY KEY, name text);')}${user('@Column("name") String name;')}#- edit
${file('db/V2__drop.cql', 'ALTER TABLE users DROP name;')}`,
  )
  expect(findings.map(({ headline }) => headline)).toEqual([
    'Entity User maps column name, which V2__drop.cql drops from table users',
  ])
})
