/** Tests that a client whose driver picks a datacenter by chance gets no OK for the loss of one. */
import { expect, test } from 'vitest'
import { commitNewCluster } from '../cli/memory-repository.ts'

const doubt = 'the driver may have adopted a remote one'

async function ask(setting: string, ...words: string[]): Promise<string> {
  const repository = await commitNewCluster('east:3,west:3', '--network', 'none')
  repository.write(
    'shop/application.conf',
    `datastax-java-driver.basic {
  contact-points = ["10.1.0.11:9042", "10.2.0.11:9042"]
  request.consistency = LOCAL_QUORUM
  load-balancing-policy { class = DcInferringLoadBalancingPolicy, ${setting} }
}
`,
  )
  repository.replace(/foretell\.yaml/, /$/, 'assertions: [every keyspace survives any 1 datacenter]\n')
  const { output } = await repository.foretell(...words)
  return output.replace(/\s+/g, ' ')
}

test.each(['simulate --lose west', 'resilience'])('`%s` doubts it until the client names its own', async command => {
  expect(await ask('', ...command.split(' '))).toContain(doubt)
  expect(await ask('local-datacenter = east', ...command.split(' '))).not.toContain(doubt)
})

test('the loss of one node does not depend on the choice', async () => {
  expect(await ask('', 'simulate', '--lose', 'db2')).toMatch(/^OK /)
})

test('an assertion about the loss of a datacenter cannot be checked', async () => {
  const undecided = 'any 1 datacenter" cannot be checked'
  expect(await ask('', 'check', '--format', 'concise')).toContain(undecided)
  expect(await ask('local-datacenter = east', 'check', '--format', 'concise')).not.toContain(undecided)
})
