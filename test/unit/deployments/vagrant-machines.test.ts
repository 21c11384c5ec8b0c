/** Tests which inventories a Vagrantfile turns into a lab. */
import { expect, test } from 'vitest'
import { getFindings } from '../../support/check.ts'

const createProject = (inventory: string) => `#- Vagrantfile
(1..3).each do |i|
  config.vm.define("ring#{i}") { |machine| machine.vm.network "private_network", ip: "10.6.0.#{i}" }
end
#- ${inventory}
[cassandra]
ring1 ansible_host=10.6.0.1
ring2 ansible_host=10.6.0.2
ring3 ansible_host=10.6.0.3
#- site.yml
- hosts: cassandra
  tasks:
    - template: { src: cassandra.yaml.j2, dest: /etc/cassandra/cassandra.yaml }
#- templates/cassandra.yaml.j2
cluster_name: ring
endpoint_snitch: SimpleSnitch
listen_address: {{ ansible_host }}
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 10.6.0.1
`

test.each([
  ['inventories/staging/hosts', 'info'],
  ['inventories/production/hosts', 'warning'],
  ['inventories/eu-prd/hosts', 'warning'],
])('with machines that mirror %s, a single seed has the severity %s', (inventory, expected) => {
  expect(getFindings('seeds/too-few', createProject(inventory)).map(({ severity }) => severity)).toEqual([expected])
})
