/** Rewrites the per-node files of a rule example as the same configuration in another form of deployment. */
import { groupBy } from '../../../server/src/core/collections/group-by.ts'
import { baseName, dirName, type SourceFile } from '../../../server/src/core/source/source-file.ts'

interface ExampleHost {
  readonly name: string
  readonly files: readonly SourceFile[]
  /** The top-level entries of cassandra.yaml, each with the text after its colon. */
  readonly settings: ReadonlyMap<string, string>
  readonly seeds: string
  readonly properties: ReadonlyMap<string, string>
}

/** Returns the files of the form, or none if the example has nothing to express in it. */
type Form = (files: readonly SourceFile[], version: string) => readonly SourceFile[]

const isHostFile = ({ path }: SourceFile) => /(?:cassandra\.yaml|rackdc\.properties|wg0\.conf)$/.test(path)
const indent = (text: string, width: number) => text.replace(/^(?=.)/gm, ' '.repeat(width))
const unquote = (text = '') => text.trim().replace(/^["']|["']$/g, '')

function readHosts(files: readonly SourceFile[]): readonly ExampleHost[] {
  return [...groupBy(files.filter(isHostFile), ({ path }) => dirName(path))].map(([folder, hostFiles]) => {
    const read = (suffix: string) => hostFiles.find(({ path }) => path.endsWith(suffix))?.text ?? ''
    const entries = [...read('.yaml').matchAll(/^([\w.]+):(.*(?:\n .*)*)/gm)]
    return {
      name: baseName(folder) || 'db1',
      files: hostFiles,
      settings: new Map(entries.map(match => [match[1]!, match[2]!])),
      seeds: unquote(/seeds: (.*)/.exec(read('.yaml'))?.[1]),
      properties: new Map([...read('.properties').matchAll(/^(\w+)=(.*)/gm)].map(match => [match[1]!, match[2]!])),
    }
  })
}

function defineHostForm(write: (hosts: readonly ExampleHost[], version: string) => Record<string, string>): Form {
  return (files, version) => {
    const hosts = readHosts(files)
    const written = hosts.length === 0 ? [] : Object.entries(write(hosts, version))
    if (written.length === 0) return []
    return [...written.map(([path, text]) => ({ path, text })), ...files.filter(file => !isHostFile(file))]
  }
}

const hasSettings = (hosts: readonly ExampleHost[]) => hosts.every(({ settings }) => settings.size > 0)
const formatEntries = (entries: Iterable<readonly [string, string]>) =>
  [...entries].map(([key, value]) => `${key}:${value}\n`).join('')

function listBitnamiVariables({ settings, seeds, properties }: ExampleHost): readonly (readonly [string, string])[] {
  const ownVariables = ['cluster_name', 'num_tokens', 'endpoint_snitch', 'authenticator', 'authorizer']
  const getName = (key: string) =>
    key === 'listen_address' ? 'HOST' : `${ownVariables.includes(key) ? '' : 'CFG_YAML_'}${key.toUpperCase()}`
  const variables: (readonly [string, string])[] = [
    ...[...settings].filter(([, value]) => !value.includes('\n')).map(([key, value]) => [getName(key), value] as const),
    ['SEEDS', seeds],
    ['DATACENTER', properties.get('dc') ?? ''],
    ['RACK', properties.get('rack') ?? ''],
  ]
  return variables.map(([name, value]) => [`CASSANDRA_${name}`, unquote(value)] as const).filter(([, value]) => value)
}

/** Separates the lines that all hosts have from each host's own. */
function splitShared(lists: readonly (readonly string[])[]): { shared: string; own: readonly string[] } {
  const shared = lists[0]!.filter(line => lists.every(list => list.includes(line)))
  return { shared: shared.join(''), own: lists.map(list => list.filter(line => !shared.includes(line)).join('')) }
}

const formatService = (name: string, version: string) => `  ${name}:\n    image: bitnami/cassandra:${version}\n`

const composeAnchor = defineHostForm((hosts, version) => {
  if (!hasSettings(hosts)) return {}
  const { shared, own } = splitShared(
    hosts.map(host => listBitnamiVariables(host).map(([name, value]) => `${name}: ${JSON.stringify(value)}\n`)),
  )
  const services = hosts.map(
    ({ name }, i) => `${formatService(name, version)}    environment:\n      <<: *shared\n${indent(own[i]!, 6)}`,
  )
  return { 'compose.yaml': `x-shared: &shared\n${indent(shared, 2)}services:\n${services.join('')}` }
})

const composeEnvFile = defineHostForm((hosts, version) => {
  if (!hasSettings(hosts)) return {}
  const { shared, own } = splitShared(
    hosts.map(host => listBitnamiVariables(host).map(([name, value]) => `${name}=${value}\n`)),
  )
  const services = hosts.map(({ name }, i) => {
    const environment = own[i] ? `    environment:\n${own[i].replace(/^(?=.)/gm, '      - ')}` : ''
    return `${formatService(name, version)}    env_file: nodes.env\n${environment}`
  })
  return { 'compose.yaml': `services:\n${services.join('')}`, 'nodes.env': shared }
})

/** Lines that differ between hosts become variables, or conditions if some hosts lack them. */
const ansible = defineHostForm(hosts => {
  const byName = groupBy(
    hosts.flatMap(({ name, files }) => files.map(file => ({ name, file }))),
    ({ file }) => baseName(file.path),
  )
  if ([...byName.values()].some(({ length }) => length < hosts.length)) return {}
  const variables = new Map(hosts.map(({ name }) => [name, [] as string[]]))
  const templates = [...byName].map(([fileName, copies], fileIndex) => {
    const lines = copies.map(({ file }) => file.text.trimEnd().split('\n'))
    const template = Array.from({ length: Math.max(...lines.map(({ length }) => length)) }, (_, index) => {
      const variants = lines.map(list => list[index])
      const prefix = /^[ \w.-]+(?:: | ?= ?)/.exec(variants[0] ?? '')?.[0]
      const variable = `value_${fileIndex}_${index}`
      if (
        prefix &&
        variants.every(line => line?.startsWith(prefix) && /^"?[\w.,:/+=-]+"?$/.test(line.slice(prefix.length)))
      ) {
        for (const [i, { name }] of copies.entries())
          variables.get(name)!.push(`${variable}: "${unquote(variants[i]!.slice(prefix.length))}"\n`)
        return variants[0]!.endsWith('"') ? `${prefix}"{{ ${variable} }}"\n` : `${prefix}{{ ${variable} }}\n`
      }
      if (variants.every(line => line === variants[0])) return `${variants[0]}\n`
      const formatBranch = (line: string | undefined, i: number) =>
        line === undefined ? '' : `{% if inventory_hostname == '${copies[i]!.name}' %}\n${line}\n{% endif %}\n`
      return variants.map(formatBranch).join('')
    })
    return [`templates/${fileName}.j2`, template.join('')] as const
  })
  const { shared, own } = splitShared([...variables.values()])
  const tasks = [...byName.keys()].map(name => {
    const folder = name.endsWith('.conf') ? 'wireguard' : 'cassandra'
    return `    - template: { src: ${name}.j2, dest: /etc/${folder}/${name} }\n`
  })
  return Object.fromEntries([
    ['hosts', `[cassandra]\n${hosts.map(({ name }) => `${name}\n`).join('')}`],
    ['site.yml', `- hosts: cassandra\n  tasks:\n${tasks.join('')}`],
    ['group_vars/cassandra.yml', shared],
    ...hosts.map(({ name }, i) => [`host_vars/${name}.yml`, own[i]!]),
    ...templates,
  ])
})

const k8ssandra = defineHostForm((hosts, version) => {
  const settings = [...hosts.at(-1)!.settings].filter(
    ([key]) => !/^(?:cluster_name|seed_|endpoint_)|_address$/.test(key),
  )
  if (settings.length === 0) return {}
  return {
    'cluster.yaml': `apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata:
  name: prod
spec:
  cassandra:
    serverVersion: ${version}.4
    config:
      cassandraYaml:
${indent(formatEntries(settings), 8)}    datacenters:
      - metadata: { name: dc1 }
        size: 3
        racks: [{ name: r1 }, { name: r2 }, { name: r3 }]
`,
  }
})

const configMap = defineHostForm((hosts, version) => {
  const yaml = hosts.at(-1)!.files.find(({ path }) => path.endsWith('.yaml'))
  if (!yaml) return {}
  return {
    'db.yaml': `apiVersion: v1
kind: ConfigMap
metadata: { name: db }
data:
  cassandra.yaml: |
${indent(yaml.text, 4)}---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  serviceName: db
  replicas: 1
  template:
    spec:
      containers:
        - name: db
          image: bitnami/cassandra:${version}
          volumeMounts:
            - { name: conf, mountPath: /bitnami/cassandra/conf/cassandra.yaml, subPath: cassandra.yaml }
      volumes:
        - { name: conf, configMap: { name: db } }
`,
  }
})

function defineSchemaForm(extension: string, embed: (cql: string) => string): Form {
  return files =>
    files.some(({ path }) => path.endsWith('.cql'))
      ? files.map(({ path, text }) =>
          path.endsWith('.cql') ? { path: path.replace('.cql', extension), text: embed(text) } : { path, text },
        )
      : []
}

export const exampleForms: Readonly<Record<string, Form>> = {
  'Compose with an anchor': composeAnchor,
  'Compose with an env file': composeEnvFile,
  Ansible: ansible,
  K8ssandra: k8ssandra,
  ConfigMap: configMap,
  'shell script': defineSchemaForm('.sh', cql => `#!/bin/sh\ncqlsh <<'EOF'\n${cql}EOF\n`),
  Python: defineSchemaForm('.py', cql => `session.execute("""\n${cql}""")\n`),
}
