/** A cluster whose machines differ on purpose: fra-db3 is larger, has a second disk, and sits behind a narrow path. */

import { type Files, listOrdersFiles } from './orders-cluster.ts'

export const largeYaml = 'hosts/fra-db3/cassandra.yaml'
export const largeOptions = 'hosts/fra-db3/jvm-server.options'
export const largeTunnel = 'hosts/fra-db3/wg0.conf'

const formatHeap = (size: string): string => `-Xms${size}\n-Xmx${size}\n-XX:MaxGCPauseMillis=300\n`

const usualLines = `native_transport_port: 9042
disk_failure_policy: stop
hints_directory: /var/lib/cassandra/hints
data_file_directories:
  - /var/lib/cassandra/data
`

export function listMixedFiles(): Files {
  const files = { ...listOrdersFiles('hook') }
  for (const path of Object.keys(files).filter(path => path.endsWith('cassandra.yaml'))) {
    files[path] += usualLines
    files[path.replace('cassandra.yaml', 'jvm-server.options')] = formatHeap('12G')
  }

  const yaml = files[largeYaml]!.replace('writes: 32', 'writes: 256').replace(
    '/var/lib/cassandra/hints',
    '/mnt/nvme2/hints',
  )
  return {
    ...files,
    'schema.cql': files['schema.cql']!.replaceAll(': 2', ': 3'),
    [largeYaml]: `${yaml}  - /mnt/nvme1/data\n`,
    [largeOptions]: formatHeap('24G'),
    [largeTunnel]: files[largeTunnel]!.replace('MTU = 1420', 'MTU = 1380'),
  }
}
