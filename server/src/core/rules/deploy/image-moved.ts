import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'

const movedImagePattern = /^(?:(?:index\.|registry-1\.)?docker\.io\/)?bitnami\/cassandra:\d/

export default defineRule({
  id: 'deploy/image-moved',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'Bitnami image that has moved on Docker Hub',
  description: joinSentences(
    'Reports a versioned tag of `bitnami/cassandra` on Docker Hub, also as the default image of a Helm chart version.',
    'Copies in other registries are not reported.',
  ),
  rationale: joinSentences(
    'The node can start only on a host that already has the image, or through a mirror that has kept it.',
    'In 2025, Bitnami moved its versioned tags to `bitnamilegacy`, where they get no updates.',
  ),
  remedy: joinParagraphs(
    'Use the same tag of `bitnamilegacy/cassandra`, or of a copy in your own registry. This restarts the nodes.',
    'Do not just switch to the official image. It has other variables and keeps its data in another directory.',
  ),
  sources: ['bitnami/containers: issue 83267, Upcoming changes to the Bitnami catalog'],
  invalid: `
#- compose.yaml
services:
  db1:
    image: bitnami/cassandra:4.1.7
#          ^^^^^^^^^^^^^^^^^^^^^^^ warning[deploy/image-moved]: bitnamilegacy
`,
  valid: { replace: 'image: bitnami/cassandra:4.1.7', with: 'image: bitnamilegacy/cassandra:4.1.7' },
  *check({ nodes }) {
    for (const node of nodes) {
      const { container, helm } = node.deployed ?? {}
      if (!container || !movedImagePattern.test(container.image.value)) continue
      yield {
        span: container.image.span,
        headline: 'Versioned tags of bitnami/cassandra can no longer be pulled from Docker Hub',
        detail: 'A node will not start on a host that does not have the image yet. The moved images get no updates.',
        help: helm
          ? 'Set image.repository to `bitnamilegacy/cassandra`, and global.security.allowInsecureImages to true'
          : 'Use the same tag of `bitnamilegacy/cassandra`',
        entities: [node],
        cause: 'moved',
      }
    }
  },
})
