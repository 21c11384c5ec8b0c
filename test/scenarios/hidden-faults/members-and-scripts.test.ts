/** No OK rests on another environment's script, on another service's replicas, or on a statement that was dropped. */
import { describe, expect, test } from 'vitest'
import { designCluster, type Files, layouts, open } from '../../support/cluster-layouts.ts'
import {
  deployWithAnsible,
  design,
  getNodeResult,
  hostFolders,
  listFindings,
  oneHost,
  run,
  schema,
  statedAddresses,
} from './workspaces.ts'

const replicate = (verb: string, keyspace: string, rf: number | string): string =>
  `${verb} KEYSPACE ${keyspace} WITH replication = {'class': 'NetworkTopologyStrategy', 'turku': ${rf}};`

describe('the environment of a cluster in foretell.yaml', () => {
  const state = (...names: readonly string[]): string =>
    `authentication: false\nclusters:\n${names.map(name => `  ${name}: { datacenters: { turku: { nodes: 3, racks: 3 } } }\n`).join('')}`

  test.each([
    ['mail-prod', 'mail-stg', 'cql/prod.cql', 'cql/stg.cql', ''],
    ['live', 'dev', 'db/env/production/rf.cql', 'db/env/development/rf.cql', ''],
    ['prod', 'staging', 'prod/rf.cql', 'staging/rf.cql', 'ops/'],
  ])('%s and %s each get their own script', (production, other, productionScript, otherScript, folder) => {
    const files = {
      [`${folder}foretell.yaml`]: state(production, other),
      [`${folder}mail.cql`]: replicate('CREATE', 'mail', 1),
      [folder + productionScript]: replicate('ALTER', 'mail', 3),
      [folder + otherScript]: replicate('ALTER', 'mail', 2),
    }
    expect([getNodeResult(files, production), getNodeResult(files, other)]).toEqual(['ok', 'fails'])
  })

  test.each(['dev/rf.cql', 'cql/alter-staging.cql'])('production ignores %s', path => {
    const files = { ...schema, 'foretell.yaml': state('eu-prod'), [path]: replicate('ALTER', 'mail', 1) }
    expect(getNodeResult(files)).toBe('ok')
  })

  test.each(['staging', 'uat'])('%s does not count on the script for production', name => {
    const files = {
      'foretell.yaml': state(name),
      'mail.cql': replicate('CREATE', 'mail', 1),
      'production/rf.cql': replicate('ALTER', 'mail', 3),
    }
    expect(getNodeResult(files)).not.toBe('ok')
  })
})

describe('a command that scales', () => {
  const compose = (line = ''): Files => ({
    'docker-compose.yml': `services:\n  store:\n    image: cassandra:5.0\n    ${line}\n  api:\n    image: node:22\n`,
  })
  const statefulSet: Files = {
    'k8s/store.yaml': `apiVersion: apps/v1
kind: StatefulSet
metadata: { name: store }
spec:
  serviceName: store
  replicas: 1
  template: { spec: { containers: [{ name: cassandra, image: 'cassandra:5.0' }] } }
`,
  }
  const isScaled = (files: Files, script: string): boolean =>
    open({ ...files, 'up.sh': script }).check.coverage.notAnalyzed.some(({ reason }) => reason.includes('scales up'))

  test.each([
    [compose(), 'docker compose up --scale "$1=3"'],
    [compose(), 'docker service scale ${STACK}_api=3'],
    [compose('container_name: store'), 'docker compose up --scale store=3'],
    [statefulSet, 'NAME=api\nkubectl scale statefulset "$NAME" --replicas=3'],
    [statefulSet, 'kubectl scale sts/${RELEASE}-api --replicas=3'],
    [statefulSet, 'kubectl scale sts -l app=api --replicas=3'],
    [statefulSet, '  # kubectl scale sts store --replicas=3\nkubectl get pods'],
  ])('something else adds no nodes (%#)', (files, script) => {
    expect(isScaled(files, script)).toBe(false)
  })

  test.each([
    [compose(), 'DB=store\ndocker compose up --scale "$DB=3"'],
    [compose(), 'docker service scale ${STACK}_store=3'],
    [statefulSet, 'kubectl scale sts/${RELEASE}-store --replicas=$N'],
    [statefulSet, 'kubectl scale sts --selector app=store --replicas=3'],
  ])('Cassandra still does (%#)', (files, script) => {
    expect(isScaled(files, script)).toBe(true)
  })
})

describe('CQL behind printf', () => {
  const create = replicate('CREATE', 'drafts', 1)
  const script = (text: string): Files => ({ 'bin/init.sh': text })

  test.each([
    script(`printf "%s\\n" "USE mail;" "${create}" | docker exec -i db cqlsh`),
    script(`printf -- "${replicate('CREATE', '%s', '%d')}\\n" drafts 1 | cqlsh 10.7.0.1`),
    script(`CQL="${create}"\nprintf '%s' "$CQL" | tee init.log | cqlsh 10.7.0.1`),
    script(`printf '%b;\\n' "${create.slice(0, -1)}" | ssh turku-db1 cqlsh`),
  ])('is read (%#)', files => {
    expect(getNodeResult({ ...hostFolders, ...files })).toBe('fails')
  })

  test.each([
    script(`cqlsh 10.7.0.1 -e "$(printf '%s' "${create}")"`),
    script(`{ printf '%s\\n' "${create}"; } | cqlsh 10.7.0.1`),
    script(`printf '%s\\n' "${create}" > /tmp/init.cql\ncqlsh 10.7.0.1 -f /tmp/init.cql`),
    script(`printf '%s\\n' "${create}" | sed 's/a/a/' | cqlsh 10.7.0.1`),
  ])('gives no OK if it takes a detour (%#)', files => {
    expect(getNodeResult({ ...hostFolders, ...files })).toBe('unknown')
  })

  test.each([
    script(`echo "Now run: cqlsh -e \\"${create}\\""`),
    script('echo "About to create keyspace drafts with RF ${RF}"\ncqlsh -f mail.cql'),
    script(`# printf '%s' "${create}" | cqlsh`),
    script(`echo "${replicate('CREATE', 'drafts', 3)}"\ncqlsh 10.7.0.1 -e "${replicate('CREATE', 'drafts', 3)}"`),
  ])('is no doubt in a message or a comment (%#)', files => {
    expect(getNodeResult({ ...hostFolders, ...files })).toBe('ok')
  })
})

describe('seeds that are no hosts', () => {
  const seeds = ['10.6.0.1', '10.6.0.2']
  const elsewhere = { ...designCluster({ sizes: [3] }), seeds }

  test.each([
    ['an inventory', deployWithAnsible(seeds)],
    ['a folder for each host', { ...schema, ...layouts.folders(elsewhere) }],
  ])('%s', (_, files) => {
    expect(listFindings(files)).toContain('info seeds/seed-is-no-node')
    expect(listFindings({ ...files, ...statedAddresses })).toContain('warning seeds/seed-is-no-node')
  })

  test('one host keeps its answer', () => {
    const path = 'etc/cassandra/cassandra.yaml'
    const files = { ...oneHost, [path]: oneHost[path]!.replace(`"${design.seeds}"`, `"${seeds}"`) }
    expect(listFindings(files).join()).not.toContain('seed-is-no-node')
    expect(getNodeResult(files)).toBe('ok')
  })
})

describe('saved output that may be cut off', () => {
  const rows = design.hosts.map(
    ({ address, rack }, i) => `UN  ${address}  9.5 GiB  16  ?  0000000${i}-aaaa-4bbb-8ccc-dddddddddddd  ${rack}\n`,
  )
  const status = `Datacenter: turku\n=================\nStatus=Up/Down\n|/ State=Normal/Leaving/Joining/Moving\n--  Address  Load  Tokens  Owns  Host ID  Rack\n${rows.join('')}`

  test.each([
    ['resilience', { ...schema, 'saved/status.txt': status }],
    ['simulate --lose 10.7.0.2', { ...hostFolders, 'status.txt': `${status}...\n` }],
  ])('%s asks for the output, and for no lines', async (command, files) => {
    const text = await run(command, files)
    expect(text).toContain('nodetool status')
    expect(text).not.toMatch(/<RF>|<LEVEL>|<true/)
  })
})
