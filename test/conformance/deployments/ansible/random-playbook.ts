/**
 * Generator of random Ansible projects with playbooks: roles, includes, facts, variable files, edits of rendered files
 * and a WireGuard mesh. Every definition of a variable has its own value, so a rendered file shows which one has won.
 */
import { stringify } from 'yaml'
import { createRandom } from './random-site.ts'

export const playbookHosts = ['db1', 'db2', 'db3'] as const

/** The files that a project may write, below the folder of each host. */
export const outputPaths = {
  yaml: 'etc/cassandra/cassandra.yaml',
  wireguard: 'etc/wireguard/wg0.conf',
} as const

type Mapping = Record<string, unknown>

const variableNames = Array.from({ length: 12 }, (_, i) => `v${i}`)
const toDestination = (path: string) => `{{ output }}/{{ inventory_hostname }}/${path}`
const yamlDestination = toDestination(outputPaths.yaml)

/** The files of a project, and the random choices that fill them. */
function createGenerator(seed: number) {
  const random = createRandom(seed)
  const files = new Map<string, string>()
  let count = 0
  const chance = (probability: number) => random() < probability
  const pick = <T>(items: readonly T[]): T => items[Math.floor(random() * items.length)]!
  const maybe = <T>(probability: number, create: () => T): readonly T[] => (chance(probability) ? [create()] : [])
  const optional = (probability: number, create: () => Mapping): Mapping => (chance(probability) ? create() : {})
  const createVariables = (source: string): Mapping => {
    const names = [pick(variableNames), ...variableNames.filter(() => chance(0.08))]
    const createValue = () => `${source}_${count++}${chance(0.2) ? '_{{ site }}' : ''}`
    return {
      ...Object.fromEntries(names.map(name => [name, createValue()])),
      ...optional(0.2, () => ({ options: { [pick(['a', 'b'])]: createValue() } })),
    }
  }
  const write = (path: string, content: unknown) =>
    void files.set(path, typeof content === 'string' ? content : stringify(content, { lineWidth: 0 }))
  const createCondition = (): Mapping =>
    optional(0.3, () => ({
      when: pick([
        `site == 'east'`,
        `inventory_hostname != 'db2'`,
        `'seeds' in group_names`,
        [`stage == 'prod'`, 'inventory_hostname in groups.seeds'],
        `site is search('st$')`,
      ]),
    }))
  const createName = (prefix: string) => `${prefix}${count++}`
  return { files, chance, pick, maybe, optional, createVariables, write, createCondition, createName }
}

type Generator = ReturnType<typeof createGenerator>

/** Generates the files of a project whose playbook is `site.yml`. It writes only below `output`. */
export function generatePlaybookProject(seed: number, output: string): ReadonlyMap<string, string> {
  const generator = createGenerator(seed)
  const { chance, maybe, optional, createVariables, write } = generator
  writeInventory(generator, output)
  writeCassandraRole(generator)
  const plays = [
    ...maybe(0.6, () => ({ hosts: generator.pick(['all', 'seeds']), tasks: createVariableTasks(generator, '') })),
    createCassandraPlay(generator),
    ...maybe(0.6, () => createMeshPlay(generator)),
  ].map(play => ({ gather_facts: false, ...play }))
  const isImported = chance(0.4)
  write(isImported ? 'plays.yml' : 'site.yml', plays)
  if (isImported)
    write('site.yml', [{ import_playbook: 'plays.yml', ...optional(0.8, () => ({ vars: createVariables('import') })) }])
  return generator.files
}

function writeInventory({ chance, pick, createVariables, write }: Generator, output: string): void {
  const hostLines = playbookHosts.map(
    (host, i) => `${host} site=${pick(['east', 'west'])} ansible_host=198.51.100.${i + 1} tunnel=10.4.0.${i + 1}`,
  )
  const groups = `[seeds]\ndb1\ndb2\n[all:vars]\nansible_connection=local\nstage=prod\noutput=${output}\n`
  const isSplit = chance(0.3)
  write(isSplit ? 'servers' : 'hosts', `[cassandra]\n${hostLines.join('\n')}\n${isSplit ? '' : groups}`)
  if (isSplit) write('groups.ini', groups)
  const options = [
    `inventory = ${isSplit ? 'servers,groups.ini' : 'hosts'}`,
    ...(chance(0.25) ? ['hash_behaviour = merge'] : []),
  ]
  write('ansible.cfg', `[defaults]\n${options.join('\n')}\n`)
  for (const owner of ['group_vars/all', 'group_vars/seeds', 'group_vars/dc_east', 'host_vars/db2'])
    if (chance(0.7)) write(`${owner}.yml`, createVariables(owner.replace('/', '_')))
}

/** Creates tasks that define variables. `folder` is the folder of their role, with its slash. */
function createVariableTasks(generator: Generator, folder: string): readonly Mapping[] {
  const { maybe, pick, createVariables, createCondition, createName, write } = generator
  const writeVariables = (name: string) => write(`${folder}vars/${name}.yml`, createVariables('included'))
  const creators: readonly (() => Mapping)[] = [
    () => ({ set_fact: createVariables('fact') }),
    () => ({ set_fact: { [pick(variableNames)]: `copy_{{ ${pick(variableNames)} | default('unset') }}` } }),
    () => ({ set_fact: { [pick(variableNames)]: `{{ hostvars.db2.${pick(variableNames)} | default('none') }}` } }),
    () => ({ group_by: { key: 'dc_{{ site }}' } }),
    () => {
      const name = createName('by_site')
      for (const site of ['east', 'west']) writeVariables(`${name}_${site}`)
      return { include_vars: `${name}_{{ site }}.yml` }
    },
    () => {
      const name = createName('folder')
      for (const file of ['a', 'b']) writeVariables(`${name}/${file}`)
      return { include_vars: { dir: folder ? name : `vars/${name}` } }
    },
    () => {
      const name = createName('named')
      writeVariables(name)
      return { include_vars: { file: `${name}.yml`, name: 'previous' } }
    },
  ]
  const createTask = () => ({ ...pick(creators)(), ...createCondition() })
  return [createTask(), ...maybe(0.4, createTask)]
}

function writeRoleVariables({ chance, createVariables, write }: Generator, role: string): void {
  write(`roles/${role}/defaults/main.yml`, createVariables(`${role}_default`))
  if (chance(0.5)) write(`roles/${role}/vars/main.yml`, createVariables(`${role}_var`))
}

function writeCassandraRole(generator: Generator): void {
  const { chance, maybe, optional, pick, createVariables, createCondition, write } = generator
  const folder = 'roles/cassandra/'
  for (const role of ['cassandra', 'tuning']) writeRoleVariables(generator, role)
  write('roles/tuning/tasks/main.yml', createVariableTasks(generator, 'roles/tuning/'))
  if (chance(0.3))
    write(`${folder}meta/main.yml`, { dependencies: [{ role: 'tuning', ...createVariables('dependency') }] })
  const stripsBlocks = chance(0.3)
  const indent = stripsBlocks ? '  ' : ''
  const lines = [
    'cluster_name: shop',
    ...variableNames.map(name => `${name}: {{ ${name} | default('unset') }}`),
    ...['a', 'b'].map(key => `option_${key}: {{ options.${key} | default('unset') }}`),
    `${indent}{% if 'seeds' in group_names %}\nis_seed: true\n${indent}{% endif %}`,
    ...maybe(0.3, () => `{{ {'site': site, 'stage': stage} | to_nice_yaml }}`),
    ...maybe(0.2, () => `checksum: {{ site | hash('md5') }}`),
  ]
  write(`${folder}templates/cassandra.yaml.j2`, `${lines.join('\n')}\n`)
  write(`${folder}templates/reset.yaml.j2`, 'cluster_name: reset\nv0: reset\n')
  const withVariables = (source: string) => optional(0.5, () => ({ vars: createVariables(source) }))
  const render = {
    template: { src: 'cassandra.yaml.j2', dest: yamlDestination, ...(stripsBlocks ? { lstrip_blocks: true } : {}) },
    ...withVariables('task'),
  }
  const reset = { template: { src: 'reset.yaml.j2', dest: yamlDestination } }
  write(`${folder}tasks/conf/render.yml`, [render])
  write(`${folder}tasks/main.yml`, [
    ...maybe(0.5, () => createVariableTasks(generator, folder)).flat(),
    ...maybe(0.1, () => ({ meta: 'end_host', when: `inventory_hostname == 'db3'` })),
    pick([
      () => render,
      () => ({ block: [render], rescue: [reset], ...withVariables('block') }),
      () => ({ import_tasks: 'conf/render.yml', ...withVariables('import_tasks') }),
      () => ({ include_tasks: 'conf/render.yml', ...withVariables('include_tasks') }),
      () => ({ include_tasks: 'conf/render.yml', loop: ['x', 'y'], loop_control: { loop_var: pick(variableNames) } }),
    ])(),
    ...maybe(0.2, () => ({ ...reset, tags: ['never', 'reset'] })),
    ...maybe(0.6, () => ({ ...createEdit(generator), ...createCondition() })),
    ...maybe(0.15, () => [
      { debug: { msg: 'x' }, register: 'probe' },
      { ...createEdit(generator), when: `probe.msg == '${pick(['x', 'y'])}'` },
    ]).flat(),
  ])
}

function createEdit({ pick }: Generator): Mapping {
  const [name, path] = [pick(variableNames), yamlDestination]
  return pick([
    { lineinfile: { path, regexp: `^${name}:`, line: `${name}: edited_{{ site }}` } },
    { lineinfile: { path, regexp: `^${name}:`, state: 'absent' } },
    { lineinfile: { path, line: 'added: {{ site }}', insertafter: `^${name}:` } },
    { lineinfile: { path, regexp: `^(${name}: \\w)`, line: '\\1_cut', backrefs: true } },
    { replace: { path, regexp: '(v1\\d?): unset$', replace: '\\1: replaced' } },
    { blockinfile: { path, block: 'first: {{ site }}\nsecond: {{ stage }}\n' } },
  ])
}

function createCassandraPlay(generator: Generator): Mapping {
  const { maybe, optional, pick, createVariables, createCondition, write } = generator
  const context = (source: string) => ({
    ...optional(0.5, () => ({ vars: createVariables(source) })),
    ...createCondition(),
  })
  const useRole = (role: string) => ({ role, ...optional(0.6, () => createVariables('parameter')), ...context('role') })
  const tuning = maybe(0.4, () => useRole('tuning'))
  const use = pick([
    () => ({ roles: [...tuning, useRole('cassandra')] }),
    () => ({ roles: [useRole('./roles/cassandra'), ...tuning] }),
    () => ({ roles: tuning, tasks: [{ include_role: { name: 'cassandra' }, ...context('include_role') }] }),
    () => ({ roles: tuning, tasks: [{ import_role: { name: 'cassandra' }, ...context('import_role') }] }),
  ])()
  for (const name of ['prod', 'east', 'fallback']) write(`vars/${name}.yml`, createVariables(`file_${name}`))
  return {
    hosts: pick(['cassandra', 'cassandra', 'seeds', 'all:!db1']),
    ...optional(0.6, () => ({ vars: createVariables('play') })),
    ...optional(0.6, () => ({
      vars_files: pick(['vars/{{ stage }}.yml', ['vars/prod.yml', ['vars/{{ site }}.yml', 'vars/fallback.yml']]]),
    })),
    ...optional(0.3, () => ({ pre_tasks: createVariableTasks(generator, '') })),
    ...use,
    ...optional(0.3, () => ({ post_tasks: createVariableTasks(generator, '') })),
  }
}

/** The key of a host is the result of a task, as with `wg pubkey`. Its value is `key-of-HOST`. */
function createMeshPlay({ pick, maybe, write }: Generator): Mapping {
  const peers = pick(['groups.cassandra', 'ansible_play_hosts', `groups['all'] | sort(reverse=true)`])
  const isHub = pick(['true', `'db1' in [peer, inventory_hostname]`, 'hostvars[peer].site != site'])
  const lines = [
    '[Interface]',
    pick(['Address = {{ tunnel }}/24', 'Address = 10.4.0.{{ groups.all.index(inventory_hostname) + 1 }}/24']),
    'ListenPort = {{ port }}',
    `{% for peer in ${peers} if peer != inventory_hostname and ${isHub} %}`,
    '\n[Peer]',
    `PublicKey = {{ ${pick(['hostvars[peer].public_key', `hostvars[peer]['derived'].msg | trim`])} }}`,
    'AllowedIPs = {{ hostvars[peer].tunnel }}/32',
    'Endpoint = {{ hostvars[peer].ansible_host }}:{{ hostvars[peer].port | default(port) }}',
    ...maybe(0.5, () => `{% if hostvars[peer].site != site %}\nPersistentKeepalive = 25\n{% endif %}`),
    '{% endfor %}',
  ]
  write('roles/mesh/templates/wg0.conf.j2', `${lines.join('\n')}\n`)
  write('roles/mesh/defaults/main.yml', { port: 51820 })
  write('roles/mesh/tasks/main.yml', [
    { debug: { msg: 'key-of-{{ inventory_hostname }}' }, register: 'derived' },
    { set_fact: { public_key: '{{ derived.msg }}' } },
    ...maybe(0.4, () => ({ set_fact: { port: 51900 }, when: `site == 'west'` })),
    { template: { src: 'wg0.conf.j2', dest: toDestination(outputPaths.wireguard) } },
  ])
  return { hosts: 'all', roles: ['mesh'] }
}
