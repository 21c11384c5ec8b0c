import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { bulletList, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { isMalformedHost } from '../../ip/host-text.ts'
import { getResolvedSeedMap } from '../../model/cluster/seed-map.ts'
import type { Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { createSpan, type Span } from '../../source/span.ts'
import { defineRule, type Fix } from '../rule.ts'
import { createSeedNameChecker, type SeedNameProblem } from './seed-name-checker.ts'

export default defineRule({
  id: 'deploy/seed-unresolvable',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  affects: 'its-nodes',
  warnsOfOutage: false,
  fixGround: 'repair',
  title: 'seed name that a container cannot resolve',
  description: joinParagraphs(
    'Reports a seed name that will not resolve inside a container. These causes are typical:',
    bulletList(
      'Kubernetes: the seed name has a different namespace than the Cassandra pods.',
      'Compose: the seed container is on a different network, or its name is misspelled.',
    ),
  ),
  rationale: 'Cassandra will not start if none of its seeds resolves. If only some resolve, it skips the others.',
  remedy: joinParagraphs(
    joinSentences(
      'In Kubernetes, use the first pods of the StatefulSet as seeds. Only StatefulSet pods have stable names.',
      'Write each as POD.SERVICE.NAMESPACE.svc.DOMAIN, such as `db-0.db.shop.svc.cluster.local`.',
    ),
    "SERVICE is the StatefulSet's `serviceName`. This Service must be headless and must select the Cassandra pods.",
    'In Compose, use the names of services on the same network. These names do not resolve with `network_mode: host`.',
  ),
  errorMessages: ["Seed provider couldn't lookup host …", 'The seed provider lists no seeds.'],
  sources: [
    'Cassandra: SimpleSeedProvider.getSeeds',
    'Cassandra: DatabaseDescriptor.applySeedProvider',
    'Kubernetes: DNS for Services and Pods',
    'Docker documentation: Networking in Compose',
  ],
  invalid: `
#- db.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db, namespace: shop }
spec:
  serviceName: db
  replicas: 2
  template:
    spec:
      containers:
        - name: cassandra
          image: cassandra:4.1
          env:
            - name: CASSANDRA_SEEDS
              value: db-0.db.default.svc.cluster.local
#                    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 warning[deploy/seed-unresolvable]: namespace
`,
  valid: { replace: 'value: db-0.db.default.svc.cluster.local', with: 'value: db-0.db.shop.svc.cluster.local' },
  *check(cluster) {
    const checkSeedName = createSeedNameChecker(cluster)

    // The replicas of a service or workload have the same declaration and the same seeds.
    const containers = cluster.nodes.filter(node => node.deployed?.container)
    for (const nodes of groupBy(containers, node => node.deployed!.span).values()) {
      const node = nodes[0]!
      const seeds = getResolvedSeedMap(cluster).editableLists.get(node) ?? []
      const checked = [...groupBy(seeds, seed => seed.entry)]
        .filter(
          ([entry]) => entry.value.text !== '' && !isMalformedHost(entry.value.host) && !isOwnAddress(entry.span, node),
        )
        .map(([entry, targets]) => ({ entry, problem: checkSeedName(node, targets[0]!) }))

      const hasUsableSeed = checked.some(({ problem }) => !problem)
      const faulty = checked.flatMap(({ entry, problem }) =>
        problem && !(hasUsableSeed && problem.mayBeExternal) ? [{ entry, problem }] : [],
      )
      if (!faulty[0]) continue

      const { entry, problem } = faulty[0]
      const replacements = new Map(faulty.map(seed => [seed.entry.value.host, seed.problem.replacement]))
      yield {
        span: entry.span,
        warnsOfOutage: !hasUsableSeed && !problem.mayResolve,
        ...(!hasUsableSeed && { atFirstStart: problem.mayResolve ? 'may-stop' : 'stops' }),
        headline: text`Seed ${entry.value.host} ${problem.mayResolve ? 'may' : 'will'} not resolve to a node`,
        detail: joinSentences(problem.reason, describeEffect(problem, hasUsableSeed)),
        help: problem.help,
        related: problem.related ?? [],
        entities: [node],
        relatedEntities: nodes,
        cause: problem.reason,
        fixes: () => (problem.replacement ? [createRenameFix(nodes, replacements)] : []),
      }
    }
  },
})

/** Without a seed variable, the image uses the container's address, which the model writes as the node's name. */
function isOwnAddress(seed: Span, { deployed }: Node): boolean {
  const { file, start } = resolveOrigin(seed)
  return file === deployed!.span.file && start === deployed!.span.start
}

function createRenameFix(nodes: readonly Node[], replacements: ReadonlyMap<string, string | undefined>): Fix {
  const edits = nodes
    .flatMap(node => knownValue(node.seeds) ?? [])
    .flatMap(({ span: { file, start }, value: { host } }) => {
      const newText = replacements.get(host)
      return newText === undefined ? [] : [{ span: createSpan(file, start, start + host.length), newText }]
    })
  const names = unique(edits.map(({ newText }) => newText))
  const title = nodes[0]!.deployed!.pod
    ? 'Replace the seeds with the DNS names of the pods'
    : msg`Replace with ${names}`
  return { title, safe: false, edits }
}

function describeEffect({ mayResolve }: SeedNameProblem, hasUsableSeed: boolean): string {
  if (hasUsableSeed) return 'New nodes will depend on the remaining seeds.'
  return mayResolve
    ? 'A node that reaches no seed will not start.'
    : 'Without another seed, Cassandra will not start ("The seed provider lists no seeds").'
}
