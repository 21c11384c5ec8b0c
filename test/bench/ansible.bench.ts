/**
 * `check` on an Ansible project among unrelated playbooks. With `REPOSITORY=FOLDER`, also `check` on that folder
 * against parsing its YAML.
 */
import { resolve } from 'node:path'
import { createProject } from '../conformance/deployments/ansible/playbook-project.ts'
import { loadBenchTools, printRatio, writeBenchFolder } from './measure.ts'

const { processorOf, processorOfCommand, rounds } = await loadBenchTools()
const repeat = (length: number, create: (i: number) => string) => Array.from({ length }, (_, i) => create(i)).join('')

/** A playbook, and a role of 20 tasks with 20 defaults, a handler and a template. */
const describeService = (name: string): Readonly<Record<string, string>> => ({
  [`${name}.yml`]: `- hosts: ${name}\n  become: true\n  roles:\n    - ${name}\n`,
  [`group_vars/${name}.yml`]: `${name}_port: 8080\n`,
  [`roles/${name}/defaults/main.yml`]: repeat(20, i => `${name}_path${i}: "/opt/${name}/{{ stage }}/file${i}"\n`),
  [`roles/${name}/handlers/main.yml`]: `- name: restart\n  service: { name: ${name}, state: restarted }\n`,
  [`roles/${name}/templates/settings.j2`]: `port = {{ ${name}_port }}\n`,
  [`roles/${name}/tasks/main.yml`]: repeat(
    10,
    i => `- name: Write file ${i}
  template:
    src: settings.j2
    dest: "{{ ${name}_path${i} }}"
  notify: restart
- name: Check file ${i}
  command: "verify {{ ${name}_path${i} }}"
  register: result
`,
  ),
})

function writeProject(serviceCount: number): string {
  const names = Array.from({ length: serviceCount }, (_, i) => `service${i}`)
  const groups = names.map(name => `[${name}]\n${name}-[1:3]\n`).join('')
  const hosts = `[cassandra]\ndb[1:6]\n${groups}[all:vars]\nstage=prod\n`
  return writeFiles(String(serviceCount), Object.assign({ hosts }, ...names.map(describeService)))
}

function writeFiles(name: string, files: Record<string, string>): string {
  return writeBenchFolder(
    `ansible-${name}`,
    createProject(files).map(({ path, text }) => [path, text]),
  )
}

/**
 * The shape of a large installer: every playbook starts with a role that sets many facts, and few of them add
 * Cassandra.
 */
function writeSharedRoles(): string {
  const names = Array.from({ length: 150 }, (_, i) => `service${i}`)
  const hosts = `[cassandra]\ndb[1:3]\n${names.map(name => `[${name}]\ndb1\n`).join('')}[all:vars]\nstage=prod\n`
  const facts = repeat(60, i => `- set_fact: { fact${i}: "{{ stage }}-${i}" }\n  when: ansible_os_family == 'Debian'\n`)
  const files: Record<string, string> = { hosts, 'roles/common/tasks/main.yml': facts }
  for (const [i, name] of names.entries())
    Object.assign(files, describeService(name), {
      [`${name}.yml`]: `- hosts: ${name}\n  roles: [common, ${i % 50 === 0 ? 'cassandra, ' : ''}${name}]\n`,
    })
  for (let i = 1; i < 30; i++) files[`inventories/site${i}/hosts`] = hosts
  return writeFiles('shared-roles', files)
}

const check = (folder: string) => processorOfCommand(folder, ['check'])
const parse = (folder: string) => processorOf([resolve('tasks/bench/yaml-alone.mjs'), folder])
const measure = (ratio: () => number) => Array.from({ length: rounds }, ratio)

const [alone, among100, among500] = [writeProject(0), writeProject(100), writeProject(500)]
const parsing = 'parsing its YAML with `yaml`'
const growth = measure(() => check(among100) / check(alone))
printRatio('`check` on six nodes among 100 unrelated playbooks (CPU time)', 'the six nodes alone', growth)
const againstParsing = measure(() => check(among500) / parse(among500))
printRatio('`check` on six nodes among 500 unrelated playbooks (CPU time)', parsing, againstParsing)
const shared = writeSharedRoles()
const againstShared = measure(() => check(shared) / parse(shared))
printRatio('`check` on 30 inventories and 150 playbooks with shared roles (CPU time)', parsing, againstShared)
const { REPOSITORY: repository } = process.env
if (repository) {
  const ratios = measure(() => check(repository) / parse(repository))
  printRatio('`check` on a public Ansible repository (CPU time)', parsing, ratios)
}
