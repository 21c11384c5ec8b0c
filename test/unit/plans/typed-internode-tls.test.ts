/** Tests the plan of an edit that turns on TLS between nodes. */
import { expect, test } from 'vitest'
import { planReplacement } from '../changes/review-fixture.ts'
import { threeHosts } from '../changes/workspaces.ts'

const stores = 'keystore: /k.p12, keystore_password: plum, truststore: /t.p12, truststore_password: fig'

function getLastCheck(options: string): string {
  const section = `server_encryption_options: { internode_encryption: all, ${stores}${options} }`
  const { steps } = planReplacement(threeHosts, ['cluster_name', `${section}\ncluster_name`])
  return steps
    .at(-1)!
    .actions.map(({ verify }) => verify)
    .join('\n')
}

test('only a node with `optional: false` is expected to log an encrypted listener', () => {
  const listenerCheck = '"Listening on address" must show "encryption: encrypted"'

  expect(getLastCheck(', optional: false')).toContain(listenerCheck)
  expect(getLastCheck('')).not.toContain(listenerCheck)
  expect(getLastCheck('')).toContain('"successfully connected" lines must show "encryption = encrypted"')
})
