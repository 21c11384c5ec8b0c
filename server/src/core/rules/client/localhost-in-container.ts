import { joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { settingEntity } from '../../model/entity.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { defineRule } from '../rule.ts'

const compose = `#- compose.yaml
services:
  db:
    image: cassandra:5.0
  shop:
    build: ./shop`

export default defineRule({
  id: 'client/localhost-in-container',
  scope: 'file',
  effects: ['breaks-later', 'informs'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'localhost as the contact point of a container',
  description: 'Reports a client in a Compose service or a pod of its own whose contact points are all `localhost`.',
  rationale: joinSentences(
    'In a container, `localhost` is that container.',
    'A port that another service publishes is open only on the host, so the client will not connect.',
  ),
  remedy: joinSentences(
    'Give the container the name of the Cassandra service as its contact point.',
    'With Spring Boot, a variable such as `SPRING_CASSANDRA_CONTACT_POINTS` does that and leaves the file as it is.',
  ),
  errorMessages: ["Could not reach any contact point, make sure you've provided valid addresses"],
  sources: ['Linux: network_namespaces(7)', 'Java driver: ContactPoints.merge'],
  invalid: `
${compose}
#- shop/application.yml
spring:
  cassandra:
    contact-points: localhost
#                   ^^^^^^^^^ warning[client/localhost-in-container]: its own container
    local-datacenter: datacenter1
`,
  moreInvalid: [
    `
${compose}
    env_file: secrets.env
#- shop/application.yml
spring:
  cassandra:
    contact-points: localhost
#                   ^^^^^^^^^ info[client/localhost-in-container]: unless overridden
`,
  ],
  valid: { replace: 'build: ./shop', with: 'build: ./shop\n    environment: [SPRING_CASSANDRA_CONTACT_POINTS=db]' },
  *check({ parsed, clients = [] }) {
    const own = clients.filter(({ dialsItself, span }) => dialsItself && resolveOrigin(span).file === parsed.file)
    for (const [name, client] of new Map(own.map(candidate => [candidate.name, candidate]))) {
      const isCertain = client.dialsItself === 'certain'
      yield {
        span: client.span,
        effect: isCertain ? 'breaks-later' : 'informs',
        atFirstStart: isCertain ? 'stops' : 'may-stop',
        headline: text`Client ${client} will not connect, because ${client.contactPoints[0]!.host} is its own container${!isCertain && ' (unless overridden)'}`,
        help: 'Set the contact points of this container to the name of the Cassandra service',
        entities: [settingEntity(parsed, name)],
      }
    }
  },
})
