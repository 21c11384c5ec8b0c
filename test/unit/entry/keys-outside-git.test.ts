/** Tests that a private key is only an info in a folder that is in no Git repository. */
import { expect, test } from 'vitest'
import { createTempFolder } from './temp-folder.ts'

const tunnel = '[Interface]\nPrivateKey = foretellExampleKeyOfDb1///////////////////A=\nAddress = 10.20.1.11/24\n'

test.each([
  [undefined, 'info'],
  ['.', 'warning'],
  ['tunnels', 'warning'],
])('with a repository at %s, a key is: %s', async (repository, severity) => {
  const folder = createTempFolder({ 'tunnels/wg0.conf': tunnel })
  if (repository) folder.git('init', repository)
  const { output } = await folder.foretell('check', '--select', 'security')
  expect(output).toContain(`${severity} security/committed-key`)
})
