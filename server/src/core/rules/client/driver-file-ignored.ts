import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { baseName } from '../../source/source-file.ts'
import { defineRule } from '../rule.ts'
import { checkClients } from '../shared/client-checks.ts'

export default defineRule({
  id: 'client/driver-file-ignored',
  scope: 'cluster',
  effects: ['informs'],
  certainty: 'proven',
  title: 'application.conf that Spring Boot ignores',
  description: joinSentences(
    'Reports driver settings in application.conf when the Spring Boot application does not set',
    '`spring.cassandra.config`.',
  ),
  rationale: joinSentences(
    'The driver settings in application.conf have no effect, unless the application builds its own session.',
    'Spring Boot configures the driver from its own properties.',
    'It reads application.conf only if `spring.cassandra.config` names that file.',
  ),
  remedy: joinParagraphs(
    'In the Spring Boot properties, set `spring.cassandra.config` to `classpath:application.conf`.',
    'Spring Boot properties still override the same options in application.conf.',
  ),
  sources: ['Spring Boot: CassandraAutoConfiguration.cassandraConfiguration'],
  invalid: `
#- cluster: 1x3
#- app/application.yml
spring:
  cassandra:
    contact-points: 10.20.1.11,10.20.1.12
    local-datacenter: dc1
#- app/application.conf
  datastax-java-driver.basic.request.consistency = LOCAL_QUORUM
# ^^^^^^^^^^^^^^^^^^^^ info[client/driver-file-ignored]: spring.cassandra.config
`,
  valid: `
#- cluster: 1x3
#- app/application.yml
spring:
  cassandra:
    contact-points: 10.20.1.11,10.20.1.12
    local-datacenter: dc1
    config: classpath:application.conf
#- app/application.conf
datastax-java-driver.basic.request.consistency = LOCAL_QUORUM
`,
  check: cluster =>
    checkClients(cluster, function* ({ client: { unusedDriverFile: span }, name }) {
      const file = span && baseName(span.file.path)
      if (span)
        yield {
          span,
          effect: 'informs',
          headline: text`${name} will ignore these settings, because Spring Boot does not pass ${file} to the driver`,
          help: `Set \`spring.cassandra.config\` to \`classpath:${file}\`, unless the application builds its own session`,
        }
    }),
})
