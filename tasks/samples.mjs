/** The samples and the lessons of the course as data: for the playground, the site and the extension. */
import { readdirSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { root } from './load-sources.mjs'

/** `{ name, files: [{ path, text }] }` of each folder in a folder. */
function foldersIn(folder) {
  const names = readdirSync(folder, { withFileTypes: true }).flatMap(entry => (entry.isDirectory() ? entry.name : []))
  return names.sort().map(name => ({
    name,
    files: readdirSync(join(folder, name), { withFileTypes: true, recursive: true })
      .filter(entry => entry.isFile() && entry.name !== 'expected.txt')
      .map(entry => join(entry.parentPath, entry.name))
      .map(path => ({
        path: relative(join(folder, name), path).replaceAll('\\', '/'),
        text: readFileSync(path, 'utf8'),
      })),
  }))
}

export const samples = () => foldersIn(join(root, 'samples')).filter(({ name }) => name !== 'course')

/** With the title and the question of each one's page. */
export const lessons = () =>
  foldersIn(join(root, 'samples/course')).map(lesson => {
    const [heading, , question] = lesson.files.find(({ path }) => path === 'README.md').text.split(/(?:\r?\n){2}/)
    return { ...lesson, title: heading.slice('# '.length), question: question.replaceAll('`', '') }
  })

const starters = [
  ['failover', 'Two datacenters and an application', 'Files for each node, a schema, and a client that fails over'],
  ['two-datacenters', 'Two datacenters over WireGuard', 'Files for each node, including its tunnels'],
  ['compose-two-datacenters', 'Docker Compose', 'Two datacenters in one compose.yaml'],
  ['k8ssandra-two-datacenters', 'K8ssandra', 'Two datacenters in a Kubernetes resource'],
  ['ansible-mesh', 'Ansible', 'An inventory with variables and templates'],
  ['booking-service', 'A service without nodes', 'Migrations and Python code, for a cluster that someone else runs'],
  ['running-cluster', 'Saved nodetool output', 'A running cluster without any configuration files'],
  ['one-host', 'One host and a schema', 'The sample of the walkthrough, with a replication factor that is too low'],
]

/** The samples that the extension offers, in the same form as the lessons. */
export function starterSamples() {
  const all = samples()
  return starters.map(([name, title, question]) => ({ ...all.find(sample => sample.name === name), title, question }))
}
