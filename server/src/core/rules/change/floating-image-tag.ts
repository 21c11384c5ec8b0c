import { findIntermediateSeries } from '../../catalog/upgrade-path.ts'
import { latestStableSeries } from '../../catalog/versions/version-series.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import type { Node } from '../../model/node/node.ts'
import { defineRule, type ViolationText } from '../rule.ts'

export default defineRule({
  id: 'change/floating-image-tag',
  scope: 'change',
  effects: ['breaks-later', 'informs'],
  certainty: 'proven',
  appliesTo: 'production',
  title: 'Cassandra image tag without a version',
  description:
    'Reports an existing node whose image tag is removed or changed to `latest`. Also reports the opposite change, ' +
    'such as `latest` to `4.1`, because that may be a downgrade.',
  rationale:
    'A node may get a new major version whenever its image is pulled, because `latest` follows the newest Cassandra. ' +
    'The nodes then upgrade in any order and without a snapshot. You may be unable to roll back.',
  remedy:
    'Set the image tag to the version that the nodes run, which `nodetool version` shows. Upgrade in a separate edit.',
  sources: ['Cassandra: MessagingService.accept_messaging', 'Docker Official Images: cassandra, supported tags'],
  invalid: `
#- compose.yaml
services:
  db1:
    image: cassandra:4.1
  db2:
    image: cassandra:4.1
    environment: [CASSANDRA_SEEDS=db1]
#- edit
#- compose.yaml
services:
  db1:
    image: cassandra:latest
#          ^^^^^^^^^^^^^^^^ warning[change/floating-image-tag]: newest
  db2:
    image: cassandra:4.1
    environment: [CASSANDRA_SEEDS=db1]
`,
  moreInvalid: [
    `
#- compose.yaml
services:
  db1:
    image: cassandra
  db2:
    image: cassandra
    environment: [CASSANDRA_SEEDS=db1]
#- edit
#- compose.yaml
services:
  db1:
    image: cassandra:4.1
#          ^^^^^^^^^^^^^ info[change/floating-image-tag]: nodetool version
  db2:
    image: cassandra
    environment: [CASSANDRA_SEEDS=db1]
`,
  ],
  valid: `
#- compose.yaml
services:
  db:
    image: cassandra:4.1.8
#- edit
#- compose.yaml
services:
  db:
    image: cassandra:4.1.9
`,
  *check({ nodes }) {
    for (const { before, after } of nodes) {
      const [oldContainer, newContainer] = [before.deployed?.container, after.deployed?.container]
      if (!oldContainer || !newContainer || oldContainer.hasFloatingTag === newContainer.hasFloatingTag) continue
      const location = { span: newContainer.image.span, entities: [after] }
      const version = after.deployed?.version?.value
      if (newContainer.hasFloatingTag)
        yield { ...location, effect: 'breaks-later', ...describeFloatingTag(before, after) }
      else if (version !== undefined)
        yield {
          ...location,
          effect: 'informs',
          headline: text`Node ${after} gets version ${version} in its image tag, which may be a downgrade`,
          detail: 'The old tag had no version. If the node already runs a newer version, it may not start.',
          help: 'Check the running version with `nodetool version` first',
        }
    }
  },
})

function describeFloatingTag({ version, deployed }: Node, after: Node): ViolationText {
  const intermediate = version.stated ? findIntermediateSeries(version.series, latestStableSeries) : undefined
  return {
    headline: text`Node ${after} will run the newest Cassandra, because its image tag has no version`,
    detail: joinSentences(
      `It gets ${latestStableSeries} or later whenever its image is pulled.`,
      intermediate !== undefined &&
        `That version cannot communicate with ${version.series}, so the cluster must be upgraded to ${intermediate} first.`,
    ),
    help: `Restore ${deployed?.version ? `version ${code(deployed.version.value)}` : 'the old tag'}, or choose another tag with a version`,
  }
}
