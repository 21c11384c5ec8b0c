/** Generated Ansible repositories, in which few playbooks install Cassandra. Each function returns its folder. */
import { createProject } from '../conformance/deployments/ansible/playbook-project.ts'
import { writeBenchFolder } from './measure.ts'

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

export function writeProject(serviceCount: number): string {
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
export function writeSharedRoles(): string {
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
