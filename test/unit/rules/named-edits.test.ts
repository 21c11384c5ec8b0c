/** Fixes for the edits that a help line names: more contact points, and a heap that fits. */
import { test } from 'vitest'
import { checkFix } from '../../support/check.ts'

const spring = (points: string) => `spring:\n  cassandra:\n    local-datacenter: dc1\n    contact-points:${points}`
const driver = (points: string) =>
  `datastax-java-driver.basic {\n  contact-points = ${points}\n  load-balancing-policy.local-datacenter = dc1\n}`
const [a, b, c] = ['10.20.1.11', '10.20.1.12', '10.20.1.13']

test.each([
  ['application.yml', spring(` ${a}`), spring(` ${a},${b},${c}`)],
  ['application.yml', spring(` "${a}:9042"`), spring(` "${a}:9042,${b}:9042,${c}:9042"`)],
  ['application.yml', spring(` ["${a}"]`), spring(` ["${a}", "${b}", "${c}"]`)],
  ['application.yml', spring(`\n      - ${a}`), spring(`\n      - ${a}\n      - ${b}\n      - ${c}`)],
  ['application.conf', driver(`["${a}:9042"]`), driver(`["${a}:9042", "${b}:9042", "${c}:9042"]`)],
])('adds contact points in the style of the file (%#)', (name, before, after) => {
  const fixture = (text: string) => `#- cluster: 1x3\n#- app/${name}\n${text}\n`
  checkFix('client/fragile-contact-points', fixture(before), fixture(after))
})

test('halves the heap of a host, but not to a size that another rule reports', () => {
  const fixture = (size: string) => `#- cluster: 1x1
#- dc1/db1/jvm-server.options
-Xms${size}
-Xmx${size}
#- foretell.yaml
nodes:
  db1: { memory: 64GiB }
`
  checkFix('jvm/heap-beyond-memory', fixture('48G'), fixture('16G'))
})

test('writes the heap of K8ssandra as a Kubernetes quantity', () => {
  const fixture = (size: string) => `#- cluster.yaml
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: { name: prod }
spec:
  cassandra:
    serverVersion: 4.1.10
    resources:
      limits: { memory: 8Gi }
    config:
      jvmOptions:
        heapSize: ${size}
    datacenters:
      - { metadata: { name: east }, size: 3 }
`
  checkFix('jvm/heap-beyond-memory', fixture('6Gi'), fixture('4Gi'))
})
