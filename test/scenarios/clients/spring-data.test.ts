/** Tests the fields and repository methods of Spring Data, which name columns without any string. */

import { describe, expect, test } from 'vitest'
import { check, file } from './query-fixtures.ts'

const source = (name: string, code: string) =>
  file(`app/${name}`, `import org.springframework.data.cassandra.core.mapping.*;\n${code}`)
const user = (members: string) => source('User.java', `@Table("users") class User {\n@Id String id;\n${members}\n}`)

describe('a field without a column', () => {
  test.each([
    user('private Map<String, String> phone = new HashMap<>();'),
    user('String getId() { return id; }\n@Column String phone;'),
    user('String phone;') + source('Config.java', 'context.setNamingStrategy(NamingStrategy.SNAKE_CASE);'),
    user('String phone;') + file('app/application.properties', 'spring.cassandra.schema-action=none'),
    source('Users.java', '@Table record Users(@Id String id, Map<A, B> tags, String phone) {}'),
    source(
      'User.kt',
      '@Table("users") data class User(\n@Id val id: String,\nval phone: String? = null,\n) {\nval label get() = id\n}',
    ),
  ])('is reported in %s', text => expect(check(text)).toBe('phone 0/0'))

  test('differs by an underscore, without a naming strategy', () =>
    expect(check(user('String na_Me;'))).toBe('na_Me 0/0'))
  test.each([
    user('static int phone; transient int fax; @Transient int pager; @ReadOnlyProperty int telex; String naMe;'),
    user('String na_Me;') + source('Config.java', 'context.setNamingStrategy(NamingStrategy.SNAKE_CASE);'),
    user('@Embedded.Nullable Phone phone; @PrimaryKey Parts parts; class Builder { int phone; }'),
    user('@Column(Names.NAME) String phone;'),
    user('String phone;\n@Column("name") String getPhone() { return phone; }'),
    user('String phone;') + source('Config.java', 'context.setNamingStrategy(new Prefixes());'),
    user('String phone;') + file('app/application.properties', 'spring.cassandra.schema-action=recreate'),
  ])('is not reported in %s', text => expect(check(text)).toBe('0/0'))
})

describe('a derived method', () => {
  const entity = source(
    'Visit.java',
    '@Table("visits") class Visit { @PrimaryKey VisitKey key; @Column("visitor") String guest; }',
  )
  const key = source(
    'VisitKey.java',
    '@PrimaryKeyClass class VisitKey { @PrimaryKeyColumn(ordinal = 0) String page; int at; }',
  )
  const checkMethod = (method: string) =>
    check(
      entity +
        key +
        source('Visits.java', `interface Visits extends CassandraRepository<Visit, VisitKey> {\n${method};\n}`),
    )

  test.each(['findByGuest', 'countByKeyAt', 'findByKeyPageOrderByGuestDesc', 'deleteByKeyPageAndGuest'])(
    '%s is rejected',
    name => expect(checkMethod(`List<Visit> ${name}(String a)`)).toBe(`${name} 1/1`),
  )

  test.each([
    ['Visit findFirstByKeyPageAndKeyAtIsLessThanOrderByKeyAtDesc(String a, int b)', '1/1'],
    ['@AllowFiltering Visit findByGuest(String a)', '1/1'],
    ['@Query(allowFiltering = true) Visit findByGuest(String a)', '1/1'],
    ['@Query("SELECT * FROM visits") Visit findByGuest()', '1/1'],
    ['Visit findByGuestLike(String a)', '0/1'],
    ['Visit findByInherited(String a)', '0/1'],
    ['default Visit findByGuest(String a) { return null; }', '0/0'],
    ['Visit findById(VisitKey key)', '0/0'],
  ])('%s counts as %s', (method, count) => expect(checkMethod(method)).toBe(count))
})
