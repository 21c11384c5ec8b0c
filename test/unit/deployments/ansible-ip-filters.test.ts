/** Tests for the filters that compute addresses. The expected values are those of ansible.utils 6. */
import { expect, test } from 'vitest'
import { createProject, summarizeProject, tokensFrom } from '../../conformance/deployments/ansible/playbook-project.ts'

test.each([
  [`'10.0.0.7/24' | ipaddr('address')`, '10.0.0.7'],
  [`'10.0.0.7/24' | ansible.utils.ipaddr('subnet')`, '10.0.0.0/24'],
  [`'10.0.0.0/24' | ipaddr(5)`, '10.0.0.5/24'],
  [`'10.0.0.255/24' | ansible.utils.ipmath(3)`, '10.0.1.2'],
  [`'fd00::/64' | ansible.utils.nthhost(9)`, 'fd00::9'],
  [`'fd00::5/64' | ipv4`, 'False'],
  [`'db12' | regex_search('[0-9]+$')`, '12'],
  [`'10.0.0.0/31' | nthhost(9)`, '?'],
  [`'10.0.0.0/24' | ipaddr('address')`, '?'],
  [`'db1' | ipaddr`, '?'],
])('%s is %s', (expression, expected) => {
  expect(summarizeProject(createProject(tokensFrom(expression))).tokens).toBe(`${expected} ${expected}`)
})
