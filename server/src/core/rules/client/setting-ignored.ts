import { findNamedProtection } from '../../catalog/protection-names.ts'
import { groupBy } from '../../collections/group-by.ts'
import { bulletList, code, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { hasIgnoredContactPoints, type IgnoredSetting } from '../../model/client/client.ts'
import { settingEntity } from '../../model/entity.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { baseName } from '../../source/source-file.ts'
import { defineRule, type ViolationText } from '../rule.ts'

const pom = `#- app/pom.xml
<project>
  <parent>
    <groupId>org.springframework.boot</groupId>
    <artifactId>spring-boot-starter-parent</artifactId>
    <version>3.5.6</version>
  </parent>
</project>`

export default defineRule({
  id: 'client/setting-ignored',
  scope: 'file',
  effects: ['breaks-later', 'informs'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'repair',
  title: 'client setting without effect',
  description: joinParagraphs(
    'Reports a key that neither Spring Boot nor the Java driver reads:',
    bulletList(
      '`spring.data.cassandra.*` with Spring Boot 3 or later, or `spring.cassandra.*` with Spring Boot 2.',
      'A property that Spring Boot does not have, such as `spring.cassandra.keyspace`.',
      'A property of an application that builds its own session, for example in a subclass of `AbstractCassandraConfiguration`.',
      'An option of the driver that is misspelled or in the wrong section.',
    ),
    'A key that a placeholder or the source code names is not reported.',
  ),
  rationale: joinSentences(
    'Both ignore an unknown key without a message, and use their default.',
    'The application then connects to 127.0.0.1, has no keyspace, or runs at LOCAL_ONE.',
  ),
  remedy: 'Rename the key. Check its value first, because it has had no effect so far.',
  sources: ['Spring Boot: CassandraProperties', 'Java driver: reference.conf'],
  invalid: `
${pom}
#- app/src/main/resources/application.properties
  spring.data.cassandra.contact-points=10.20.1.11,10.20.1.12
# ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 warning[client/setting-ignored]: Spring Boot 3.5.6
  spring.data.cassandra.local-datacenter=dc1
`,
  moreInvalid: [
    `
#- app/application.yml
spring:
  cassandra:
    consistency-level: local_quorum
#   ^^^^^^^^^^^^^^^^^ 💡 info[client/setting-ignored]: spring.cassandra.request.consistency
`,
    `
#- app/application.conf
datastax-java-driver {
  contact-points = ["10.20.1.11:9042"]
# ^^^^^^^^^^^^^^ 💡 warning[client/setting-ignored]: basic.contact-points
}
`,
  ],
  valid: `
${pom}
#- app/src/main/resources/application.properties
spring.cassandra.contact-points=10.20.1.11,10.20.1.12
spring.cassandra.local-datacenter=dc1
`,
  fixed: {
    replace: 'spring.data.cassandra.contact-points=10.20.1.11,10.20.1.12\n  spring.data.cassandra.local-datacenter=dc1',
    with: 'spring.cassandra.contact-points=10.20.1.11,10.20.1.12\n  spring.cassandra.local-datacenter=dc1',
  },
  *check({ parsed, clients = [] }) {
    const all = clients
      .flatMap(({ ignoredSettings = [] }) => ignoredSettings)
      .filter(({ span }) => resolveOrigin(span).file === parsed.file)
    const distinct = [...new Map(all.map(setting => [`${setting.span.start} ${setting.name}`, setting])).values()]
    const sorted = distinct.sort((a, b) => a.span.start - b.span.start)
    for (const [name, settings] of groupBy(sorted, setting => setting.wrongPrefix?.written ?? setting.name)) {
      const first = settings[0]!
      const { span, wrongPrefix, replacement } = first
      const edits = settings.flatMap(({ edit }) => edit ?? [])
      const title = `Rename to ${wrongPrefix ? `${wrongPrefix.expected}.*` : replacement}`
      yield {
        span,
        effect: first.isHarmful ? 'breaks-later' : 'informs',
        ...describeSetting(first),
        detail: joinSentences(
          /contact.?points/i.test(settings.map(setting => setting.replacement).join()) &&
            clients.some(hasIgnoredContactPoints) &&
            'The client will connect to 127.0.0.1.',
          'This does not apply if the application reads the setting in its own code.',
        ),
        related: wrongPrefix ? [{ span: wrongPrefix.version.span!, message: 'version of Spring Boot' }] : [],
        entities: [settingEntity(parsed, name)],
        fixes: () => (edits.length === settings.length ? [{ title, safe: false, edits }] : []),
      }
    }
  },
})

function describeSetting({ name, reader, replacement, wrongPrefix, ownSession }: IgnoredSetting): ViolationText {
  if (ownSession) {
    const file = baseName(ownSession.file.path)
    return {
      headline: `Setting ${name} has no effect, because ${file} builds its own session`,
      help: `Pass the value to the session in ${file}, or remove the setting`,
    }
  }
  if (!wrongPrefix) {
    const withoutReplacement = findNamedProtection(name)
      ? 'Use the setting that this version reads, or the client will connect without this protection'
      : 'Remove it, unless the application reads it in its code'
    return {
      headline: `${reader} will ignore ${name}`,
      help: replacement ? `Rename it to ${code(replacement)}` : withoutReplacement,
    }
  }
  const [written, expected] = [wrongPrefix.written, wrongPrefix.expected].map(prefix =>
    name.startsWith('SPRING_') ? `${prefix.toUpperCase().replaceAll('.', '_')}_*` : `${prefix}.*`,
  )
  return {
    headline: `Spring Boot ${wrongPrefix.version.value} will ignore the settings ${written}`,
    help: `Rename them to ${code(expected!)}`,
  }
}
