/** The messages of images, operators and Kubernetes about a node. */
import { cause, type KnownError } from '../known-error.ts'
import { notListening } from './shared-causes.ts'

/** Kubernetes prints the same messages for every program. */
const cassandraPod = ['cassandra', 'k8ssandra', 'nodetool', 'cqlsh', 'sts']

export const containerErrors: readonly KnownError[] = [
  {
    kind: 'startup',
    precedence: 'broad',
    messages: ['Could not access CQL server'],
    meaning: "The start script of Bitnami's image could not log in to its own node.",
    causes: [
      cause(
        'The volume has another password than `CASSANDRA_PASSWORD`, or no node has set it.',
        'Use the password of the first start, and set `CASSANDRA_PASSWORD_SEEDER=yes` on one node.',
        'deploy/password-not-seeded',
      ),
      notListening,
    ],
  },
  {
    kind: 'startup',
    precedence: 'wrapper',
    messages: ['Cannot create Driver CQLSession as the driver socket has not been created'],
    meaning: 'The management API has no node to talk to yet.',
    causes: [
      cause(
        'Cassandra has not been started yet, or failed to start.',
        'Explain the log of the container `server-system-logger`.',
      ),
    ],
  },
  {
    kind: 'node',
    precedence: 'wrapper',
    messages: [
      'Readiness probe failed',
      'Liveness probe failed',
      'Back-off restarting failed container',
      'CrashLoopBackOff',
    ],
    within: cassandraPod,
    meaning: 'Kubernetes reports that a container is not ready, or keeps ending.',
    causes: [
      cause(
        'The program fails at startup, or needs longer than its probe allows.',
        'Explain the output of `kubectl logs --previous`, and look for OOMKilled in `kubectl describe pod`.',
        'jvm/heap-beyond-memory',
      ),
    ],
  },
  {
    kind: 'startup',
    messages: [
      "didn't match pod anti-affinity rules",
      "didn't match pod affinity/anti-affinity",
      "didn't satisfy existing pods anti-affinity rules",
    ],
    within: cassandraPod,
    meaning: 'Kubernetes has no worker for the pod that its rules allow.',
    causes: [
      cause(
        'Each node needs its own worker, and there are too few.',
        'Add workers. `allowMultipleNodesPerWorker` suits only tests, because one worker then holds several replicas.',
        'failure/nodes-share-worker',
      ),
    ],
  },
  {
    kind: 'operation',
    messages: ['CassandraDatacenter write rejected'],
    meaning: 'cass-operator does not allow this change to a datacenter.',
    causes: [
      cause(
        'The field in the message cannot have this value, or is fixed once the datacenter exists.',
        'Undo that change. Deleting the datacenter to create it again deletes its data.',
        'deploy/field-refused',
      ),
    ],
  },
]
