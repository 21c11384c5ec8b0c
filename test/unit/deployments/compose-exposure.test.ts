/** Tests which machine a Compose service runs on and where its clients can connect from. */
import { expect, test } from 'vitest'
import { readDeployments } from './deployment-case.ts'

function readExposure(lines: string, rest = '') {
  const text = `services:\n  db:\n    image: cassandra:4.1\n${lines.replace(/^(?=.)/gm, '    ')}${rest}`
  const [node] = readDeployments([{ path: 'compose.yaml', text }]).flatMap(({ nodes }) => nodes)
  return [node?.machine, node?.clientScope]
}

test('a client port is exposed only when it is published on a non-loopback address', () => {
  expect(readExposure('')).toEqual(['compose.yaml', 'machine'])
  for (const port of ['9042', '"9042:9042"', '19042:9042/tcp', '9000-9100:9000-9100', '{target: 9042, published: 1}'])
    expect(readExposure(`ports: [${port}]\n`), port).toEqual(['compose.yaml', 'network'])
  for (const port of ['127.0.0.1:9042:9042', '"[::1]:9042:9042"', '7199:7199', '{target: 9042, host_ip: 127.0.0.1}'])
    expect(readExposure(`ports: [${port}]\n`), port).toEqual(['compose.yaml', 'machine'])
  expect(readExposure('ports: ["$' + '{ADDRESS}:9042:9042"]\n')).toEqual(['compose.yaml', undefined])
})

test('host networking, placement and overlay networks make the machine unknown', () => {
  expect(readExposure('network_mode: host\n')).toEqual([undefined, 'network'])
  expect(readExposure('deploy: {placement: {constraints: [node.role == worker]}}\n')).toEqual([undefined, 'machine'])
  expect(readExposure('networks: [ring]\n', 'networks: {ring: {driver: overlay}}\n')).toEqual([undefined, 'machine'])
  expect(readExposure('networks: [ring]\n', 'networks: {ring: {driver: bridge}}\n')).toEqual([
    'compose.yaml',
    'machine',
  ])
})
