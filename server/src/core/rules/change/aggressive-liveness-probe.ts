import { listProbeChanges } from '../../changes/deployment/lifecycle-changes.ts'
import type { LivenessProbe, ProbeTiming } from '../../deployments/runtime-facts.ts'
import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { isDeploymentDefault } from '../../source/rendered-file.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'change/aggressive-liveness-probe',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'advice',
  appliesTo: 'production',
  title: 'liveness probe that kills slow nodes',
  description: joinParagraphs(
    'Reports a liveness probe that is new or stricter than before, and allows too little time:',
    bulletList(
      'Less than 30 s without an answer, which is `periodSeconds` times `failureThreshold`. That is the default of Kubernetes.',
      'Less than 5 s for a command that runs nodetool or cqlsh, because these start Java or Python first.',
      'Less than 60 s for the start, unless it checks the HTTP endpoint of an operator. A joining node waits 30 s for gossip alone.',
    ),
  ),
  rationale: joinSentences(
    'Kubernetes kills a container whose liveness probe fails, and no disruption budget limits that.',
    'Under load, several nodes can be slow at once, and each restart puts more load on the others.',
    'A node that is killed while it replays its commit log or bootstraps may never finish.',
  ),
  remedy: joinSentences(
    'Raise `failureThreshold`, `periodSeconds` and `timeoutSeconds`, and add a `startupProbe` for the start.',
    'To take a slow node out of a Service, use a readiness probe.',
  ),
  errorMessages: ['failed liveness probe, will be restarted'],
  sources: ['Kubernetes: Configure Liveness, Readiness and Startup Probes', 'cass-operator: buildContainers'],
  invalid: `
#- db.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  serviceName: db
  replicas: 2
  template:
    metadata:
      labels: { app: db }
    spec:
      containers:
        - name: cassandra
          image: cassandra:5.0
          env: [{ name: CASSANDRA_SEEDS, value: db-0.db }]
          volumeMounts: [{ name: data, mountPath: /var/lib/cassandra }]
          livenessProbe:
            tcpSocket: { port: 7000 }
            initialDelaySeconds: 120
            periodSeconds: 30
  volumeClaimTemplates: [{ metadata: { name: data } }]
#- edit
#- db.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  serviceName: db
  replicas: 2
  template:
    metadata:
      labels: { app: db }
    spec:
      containers:
        - name: cassandra
          image: cassandra:5.0
          env: [{ name: CASSANDRA_SEEDS, value: db-0.db }]
          volumeMounts: [{ name: data, mountPath: /var/lib/cassandra }]
          livenessProbe:
            tcpSocket: { port: 7000 }
            initialDelaySeconds: 120
            periodSeconds: 2
#                          ^ warning[change/aggressive-liveness-probe]: 6 s
  volumeClaimTemplates: [{ metadata: { name: data } }]
`,
  valid: { replace: 'periodSeconds: 2', with: 'periodSeconds: 20' },
  *check({ nodes }) {
    for (const pair of nodes) {
      const [oldProbe, probe] = [pair.before.deployed?.livenessProbe, pair.after.deployed?.livenessProbe]
      const limit =
        probe && limits.find(({ measure, min }) => measure(probe) < Math.min(min, oldProbe ? measure(oldProbe) : min))
      if (!limit) continue
      const edited = listProbeChanges(pair).filter(({ side }) => side === 'after')
      const spans = [...edited, probe.timing[limit.field]].map(({ span }) => span)
      yield {
        span: spans.find(span => !isDeploymentDefault(span)) ?? pair.after.span,
        headline: text`The liveness probe will kill node ${pair.after} if ${limit.describe(limit.measure(probe))}`,
        detail: 'Under load, Kubernetes can then restart several nodes at once, and repeatedly.',
        help: limit.help,
        entities: [pair.after],
      }
    }
  },
})

interface ProbeLimit {
  readonly field: keyof ProbeTiming
  /** The least time that is not reported, in seconds. */
  readonly min: number
  readonly measure: (probe: LivenessProbe) => number
  readonly describe: (seconds: number) => string
  readonly help: string
}

const getFailureSeconds = ({ periodSeconds, failureThreshold }: ProbeTiming) =>
  periodSeconds.value * failureThreshold.value
const getStartSeconds = (timing: ProbeTiming) => timing.initialDelaySeconds.value + getFailureSeconds(timing)

const limits: readonly ProbeLimit[] = [
  {
    field: 'periodSeconds',
    min: 30,
    measure: ({ timing }) => getFailureSeconds(timing),
    describe: seconds => `it does not answer for about ${seconds} s`,
    help: 'Allow a few minutes, for example with `periodSeconds: 30` and `failureThreshold: 5`',
  },
  {
    field: 'timeoutSeconds',
    min: 5,
    measure: ({ timing, check }) => (check === 'tool' ? timing.timeoutSeconds.value : Number.POSITIVE_INFINITY),
    describe: seconds => `its command keeps taking more than ${seconds} s`,
    help: 'Set `timeoutSeconds` to 30, because nodetool and cqlsh take seconds to start',
  },
  {
    field: 'initialDelaySeconds',
    min: 60,
    measure: ({ timing, startup, check }) =>
      check === 'http' ? Number.POSITIVE_INFINITY : getStartSeconds(startup ?? timing),
    describe: seconds => `it takes more than about ${seconds} s to start`,
    help: 'Use a `startupProbe` that allows for your slowest start, including a bootstrap',
  },
]
