/** Tests the answer of `foretell plan` for a typed edit: its steps, its summary and its status. */
import { describe, expect, test } from 'vitest'
import { analyse } from '../../../../server/src/library/analyse.ts'
import { createKey } from '../../../support/file-editor.ts'
import { commitNewCluster, commitSample } from '../../cli/memory-repository.ts'
import {
  type AskedPlan,
  askForPlan,
  copyHost,
  encryptNodes,
  expectInOrder,
  hasCheckMark,
  setReplication,
  yamls,
} from './typed-edits.ts'

const toFive = 'change-factor --keyspace app --dc east --to 5'.split(' ')
const bothRaises = [/'east': 4/, /repair/, /'east': 5/, /repair/]
const createCluster = () => commitNewCluster('east:6', '--network', 'none')

describe('a typed RF', () => {
  test.each([[[]], [toFive]])('gets the plan of its base with %j', async words => {
    const repository = await createCluster()
    const listStatements = ({ work }: AskedPlan) => work.filter(line => /^(?:ALTER|nodetool)/.test(line))
    const before = await askForPlan(repository, ...toFive)
    setReplication(repository, "'east': 5")

    const plan = await askForPlan(repository, ...words)
    expect(listStatements(plan)).toEqual(listStatements(before))
    expect(plan.report.steps.map(step => step.editState)).toEqual(['overtaken', 'made'])
    expect(plan.text).toContain('Do not deploy schema.cql before step 2.')
    expect(hasCheckMark(plan)).toBe(true)

    const checks = plan.report.steps.map(({ holds }) => holds.map(({ says }) => says).join())
    expect(checks).toEqual([3, 4].map(rf => expect.stringContaining(`RF ${rf} in east`)))
  })

  test('is sent from diff to the plan with its base, and is the same in the library', async () => {
    const repository = await createCluster()
    const base = repository.listFiles()
    setReplication(repository, "'east': 5")
    repository.commit()
    expect((await repository.foretell('diff', '--base', 'c0')).output).toContain('run `foretell plan --base c0`')

    const plan = await askForPlan(repository, '--base', 'c0')
    expectInOrder(plan, ...bothRaises)
    expect(analyse(repository.listFiles()).plan({ base }).steps).toEqual(plan.report.steps)
  })

  test('that is too low is one line with its assertions, and nothing advises its reverse', async () => {
    const repository = await createCluster()
    repository.replace(/foretell/, /$/, 'assertions:\n  - app survives any 1 node\n  - app survives any 1 rack\n')
    repository.commit()
    setReplication(repository, "'east': 2")

    const { status, report, text, work } = await askForPlan(repository)
    expect([status, report.summary.map(({ kind }) => kind)]).toEqual([1, ['bad', 'to do']])
    expect(text).toMatch(/will tolerate 0 node .*survives any 1 node.* 1 more assertion fails too\. Restore RF 3/)
    expect(text).not.toContain('--to 3')
    expect(work).toContainEqual(expect.stringContaining("'east': 2"))
  })

  test('never removes a datacenter whose name is misspelled', async () => {
    const repository = await commitNewCluster('east:3,west:3', '--network', 'none')
    setReplication(repository, "'east': 3, 'wets': 3")
    expect(await askForPlan(repository)).toMatchObject({ status: 1, work: [] })
  })
})

describe('without steps', () => {
  test('an unchanged repository names --base', async () => {
    const { status, output } = await (await createCluster()).foretell('plan')
    expect([status, output]).toEqual([0, expect.stringMatching(/nothing to do[\s\S]*--base/)])
  })

  test('a new error stops the plan, also beside an edit that has steps', async () => {
    const repository = await createCluster()
    setReplication(repository, "'east': 4")
    repository.replace(yamls, /$/, 'write_request_timeout: 4000\n')

    const { status, report } = await askForPlan(repository)
    expect([status, report.steps]).toEqual([1, []])
    expect(report.findings.map(({ severity }) => severity)).toContain('error')
    expect((await repository.foretell('plan')).output).toMatch(/no steps[\s\S]*error [\s\S]*help: Use `4s`/)
  })

  test('an edit that was not analyzed is named, and fails only with --require-complete', async () => {
    const repository = await createCluster()
    repository.write('start.sh', 'docker run -d -e CASSANDRA_SEEDS=10.1.0.11 cassandra:5.0\n')

    const { status, text, report } = await askForPlan(repository)
    expect([status, report.coverage.notAnalyzed.length]).toEqual([0, 1])
    expect(text).toMatch(/^Review your edit of start\.sh yourself[^\n]*$/)
    expect((await repository.foretell('plan', '--require-complete')).status).toBe(1)
  })

  test('a base beside HEAD is named before the error', async () => {
    const repository = await createCluster()
    repository.options.isBesideHead = true
    repository.replace(yamls, /$/, 'write_request_timeout: 4000\n')
    expect((await repository.foretell('plan', '--base', 'c0')).output).toMatch(/^c0 has commits that your branch lacks/)
    expect((await repository.foretell('plan')).output).not.toContain('your branch lacks')
  })
})

describe('a replacement', () => {
  test('with a new key is one procedure', async () => {
    const repository = await commitNewCluster('east:4')
    repository.replace(/hosts\//, /10\.1\.0\.14/g, '10.1.0.44')
    repository.replace(/wg0\.conf/, /(?<=# db4\n\[Peer\]\nPublicKey = ).*/, createKey('new'))
    repository.write('hosts/db4/jvm-server.options', '-Dcassandra.replace_address_first_boot=10.1.0.14\n')
    const plan = await askForPlan(repository)
    expect([plan.report.name, hasCheckMark(plan)]).toEqual(['replace-node', true])
  })

  test.each(['replace_address', 'replace_address_first_boot'])(
    'with %s, a new name and another heap starts only the new host',
    async option => {
      const repository = await createCluster()
      copyHost(repository, { from: 'db4', name: 'db9', address: '10.1.0.19' })
      repository.remove('hosts/db4')
      repository.write('hosts/db9/jvm-server.options', `-Xms12G\n-Xmx12G\n-Dcassandra.${option}=10.1.0.14\n`)

      const plan = await askForPlan(repository)
      expectInOrder(plan, /Deploy your files to db9/, new RegExp(`Start Cassandra on node db9.*${option}=10.1.0.14`))
      expect(plan.work.filter(line => /^restart|Start Cassandra on node db4/.test(line))).toEqual([])
      expect(plan.status).toBe(0)
    },
  )

  test('never replaces the address that the files already have as the new one', async () => {
    const repository = await createCluster()
    const { status, output } = await repository.foretell('plan', 'replace-node', '--node', 'db4', '--to', '10.1.0.14')
    expect([status, output]).toEqual([2, expect.not.stringContaining('replace_address_first_boot=')])
  })
})

test('a datacenter that is no longer marked as new gets its rebuild', async () => {
  const files = commitSample('adding-a-datacenter').listFiles()
  const [base, edited] = ['3-replicated/', '4-rebuilt/'].map(stage =>
    files.flatMap(({ path, text }) => (path.startsWith(stage) ? { path: path.slice(stage.length), text } : [])),
  )
  expect(JSON.stringify(analyse(edited!).plan({ base: base! }).steps)).toContain('nodetool rebuild')
})

test.each(['pretty', 'markdown', 'json'])('typed secrets are not in the %s plan', async format => {
  const repository = await commitNewCluster('east:3', '--network', 'none')
  encryptNodes(repository)
  const { output } = await repository.foretell('plan', '--verbose', '--format', format)
  expect(output).toContain('nable TLS between nodes')
  expect(output).not.toContain('tangerine')
})

test('each of two edited clusters gets its plan, unless one is selected', async () => {
  const repository = commitSample('two-clusters')
  repository.replace(/search\.cql/, "'amsterdam': 2", "'amsterdam': 3")
  expect((await askForPlan(repository)).report.cluster).toBe('search')

  repository.replace(/cassandra\.yaml\.j2/, /$/, 'column_index_size: 32KiB\n')
  const clusters = (await askForPlan(repository)).report.steps.map(step => step.cluster)
  expect(new Set(clusters)).toEqual(new Set(['billing', 'search']))
  expect((await askForPlan(repository, '--cluster', 'billing')).work.join()).not.toContain('ALTER')
})

test('a new node of a ring with one token each gets a token, and keeps one that is typed', async () => {
  const repository = await commitNewCluster('east:3', '--network', 'none')
  for (const [index, path] of repository.list(yamls).entries())
    repository.write(
      path,
      repository
        .read(path)
        .replace(/^allocate_tokens.*\n/m, '')
        .replace(/^num_tokens:.*/m, `num_tokens: 1\ninitial_token: ${BigInt(index) << 61n}`),
    )
  repository.commit()

  const named = await askForPlan(repository, 'add-node', '--new', 'db4=10.1.0.14,rack1')
  expect(JSON.stringify(named.report.steps)).toContain(`initial_token: ${-3n << 61n}`)

  copyHost(repository, { from: 'db1', name: 'db4', address: '10.1.0.14' })
  repository.replace(/db4\/cassandra\.yaml/, 'initial_token: 0', 'initial_token: 77')
  const typed = await askForPlan(repository)
  expectInOrder(typed, /^Deploy your files to db4\.$/, /cleanup/)
  expect(JSON.stringify(typed.report.steps)).not.toContain(`${-3n << 61n}`)
})
