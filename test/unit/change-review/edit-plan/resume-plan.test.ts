/** Tests that a named plan is found again after its steps are committed. */
import { describe, expect, test } from 'vitest'
import { commitNewCluster } from '../../cli/memory-repository.ts'
import { askForPlan, copyHost, expectInOrder, hasCheckMark, setReplication, yamls } from './typed-edits.ts'

const toFive = 'change-factor --keyspace app --dc east --to 5'.split(' ')
const bothRaises = [/'east': 4/, /repair/, /'east': 5/, /repair/]
const createCluster = () => commitNewCluster('east:6', '--network', 'none')

describe('asking again', () => {
  test('keeps the repair of a committed step, also past harmless commits', async () => {
    const repository = await createCluster()
    setReplication(repository, "'east': 4")
    repository.commit()
    repository.replace(yamls, /$/, 'memtable_flush_writers: 4\n')
    repository.commit()

    const plan = await askForPlan(repository, ...toFive)
    expectInOrder(plan, ...bothRaises)
    expect(plan.text).toContain('This plan starts at commit c0.')
    expect(hasCheckMark(plan)).toBe(true)
    expect((await askForPlan(repository, ...toFive, '--base', 'HEAD')).report.steps).toHaveLength(1)
  })

  test('names a commit that mixes a step with another change', async () => {
    const repository = await createCluster()
    setReplication(repository, "'east': 4")
    copyHost(repository, { from: 'db1', name: 'db7', address: '10.1.0.17' })
    repository.commit()
    expect((await askForPlan(repository, ...toFive)).text).toMatch(/has a step of this plan, and other edits too/)
  })

  test('does not look back past another change of the cluster', async () => {
    const repository = await createCluster()
    setReplication(repository, "'east': 4")
    repository.commit()
    copyHost(repository, { from: 'db1', name: 'db7', address: '10.1.0.17' })
    repository.commit()
    expect((await askForPlan(repository, ...toFive)).report.steps).toHaveLength(1)
  })
})

describe('with saved output', () => {
  const describeKeyspace = (rf: number) =>
    `Cluster Information:\n\tName: main\n\nKeyspaces:\n\tapp -> Replication class: NetworkTopologyStrategy {east=${rf}}\n`
  const status = [
    'Datacenter: east\n================\nStatus=Up/Down\n|/ State=Normal/Leaving/Joining/Moving',
    '--  Address    Load     Tokens  Owns (effective)  Host ID                               Rack',
    ...[1, 2, 3, 4, 5, 6].map(
      n =>
        `UN  10.1.0.1${n}  1.0 GiB  16      50.0%             0000000${n}-0000-4000-8000-000000000000  r${((n - 1) % 3) + 1}`,
    ),
  ].join('\n')

  async function createObservedCluster() {
    const repository = await createCluster()
    repository.write('status.txt', `${status}\n\n${describeKeyspace(3)}`)
    repository.commit()
    return repository
  }

  test('output that was saved after an ALTER does not hide its repair', async () => {
    const repository = await createObservedCluster()
    setReplication(repository, "'east': 4")
    repository.commit()
    repository.write('status.txt', `${status}\n\n${describeKeyspace(4)}`)
    expectInOrder(await askForPlan(repository, ...toFive), ...bothRaises)
  })

  test('several procedures ask only at their end to save it again', async () => {
    const repository = await createObservedCluster()
    copyHost(repository, { from: 'db1', name: 'db7', address: '10.1.0.17' })
    setReplication(repository, "'east': 4")
    const { steps } = (await askForPlan(repository)).report
    const saving = steps.filter(({ actions }) => JSON.stringify(actions).includes('Save the output in status.txt'))
    expect(saving).toEqual([steps.at(-1)])
  })
})
