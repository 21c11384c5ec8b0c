/**
 * Generator of random Ansible repositories: an INI or YAML inventory, variables at every precedence level, and
 * templates with the constructs that real ones use.
 *
 * The same seed gives the same repository. Secrets and facts have two values each, so any output that differs between
 * the two cannot be known from the files.
 */

export interface RandomSite {
  readonly inventory: string
  readonly templates: readonly string[]
  /** Returns the files by path. `secret` replaces the encrypted values; without it, they stay encrypted. */
  readonly files: (secret: string | undefined) => ReadonlyMap<string, string>
  readonly hosts: readonly string[]
}

type Random = () => number

export function createRandom(seed: number): Random {
  let state = seed * 2654435761
  return () => {
    state = (state + 0x6d2b79f5) | 0
    let t = Math.imul(state ^ (state >>> 15), 1 | state)
    t = (t + Math.imul(t ^ (t >>> 7), 61 | t)) ^ t
    return ((t ^ (t >>> 14)) >>> 0) / 4294967296
  }
}

const stringVariables = ['cassandra_cluster_name', 'cassandra_dc', 'cassandra_rack', 'v_text', 'v_other']
const listVariables = ['cassandra_seeds', 'v_list']
const stringValues = [
  'east',
  'rack 1',
  '010',
  '1.50',
  'yes',
  'No',
  "it's",
  'a#b',
  '10.0.0.1',
  '0x1F',
  '1e3',
  'a,b',
  'Ünit',
  '5',
]
const plainScalars = [
  'east',
  'west',
  '1.50',
  '010',
  'yes',
  '10.0.0.1',
  '0x1F',
  '5',
  '-3',
  '4.1.3',
  'a-b',
  'null',
  '0o7',
  '1_0',
]

export function generateSite(seed: number): RandomSite {
  const random = createRandom(seed)
  const pick = <T>(items: readonly T[]): T => items[Math.floor(random() * items.length)]!
  const chance = (probability: number) => random() < probability
  const hosts = generateHostNames(random)
  const context: GeneratorContext = { random, pick, chance, hosts }
  const isYaml = chance(0.5)
  const inventory = isYaml ? 'inventory/hosts.yml' : 'inventory/hosts.ini'
  const files = new Map([
    [inventory, isYaml ? generateYamlInventory(context) : generateIniInventory(context)],
    ['roles/cassandra/templates/cassandra.yaml.j2', `cluster_name: x\n${generateBody(context, 3)}`],
    ['roles/cassandra/templates/cassandra-rackdc.properties.j2', generateBody(context, 1)],
    ['roles/cassandra/tasks/main.yml', '- ansible.builtin.debug:\n'],
    ['roles/cassandra/defaults/main.yml', generateVariables(context, chance(0.8) ? 1 : 0.6)],
  ])
  const inventoryVarFiles = ['inventory/group_vars/all.yml', 'group_vars/all/main.yml', 'inventory/group_vars/dc1.yml']
  const otherVarFiles = ['group_vars/dc2.yaml', 'group_vars/cassandra', 'roles/cassandra/vars/main.yml']
  for (const path of [
    ...inventoryVarFiles,
    ...otherVarFiles,
    `inventory/host_vars/${hosts[0]}.yml`,
    `host_vars/${hosts[1]}/a.yml`,
  ])
    if (chance(0.4)) files.set(path, generateVariables(context, 0.3))
  return {
    inventory,
    hosts,
    templates: [...files.keys()].filter(path => path.endsWith('.j2')),
    files: secret => new Map([...files].map(([path, text]) => [path, substituteSecret(text, secret)])),
  }
}

const vaultValue = '!vault |\n  $ANSIBLE_VAULT;1.1;AES256\n  6162636465666768'

const substituteSecret = (text: string, secret: string | undefined): string =>
  text.replaceAll('SECRET', () => (secret === undefined ? vaultValue : `'${secret}'`))

interface GeneratorContext {
  readonly random: Random
  readonly pick: <T>(items: readonly T[]) => T
  readonly chance: (probability: number) => boolean
  readonly hosts: readonly string[]
}

function generateHostNames(random: Random): readonly string[] {
  const count = 2 + Math.floor(random() * 4)
  const style = Math.floor(random() * 3)
  const nameStyles = [(i: number) => `db0${i}.example`, (i: number) => `10.1.0.${i}`, (i: number) => `node${i}`]
  return Array.from({ length: count }, (_, i) => nameStyles[style]!(i + 1))
}

function generateIniInventory({ hosts, pick, chance }: GeneratorContext): string {
  const generateHostVars = () => {
    const generators = [
      () => `v_text=${pick(plainScalars)}`,
      () => `cassandra_rack='${pick(['rack 1', 'r1', '[1, 2]', '{'])}'`,
      () => `v_list="['a', 'b', 3]"`,
      () => `v_number=${pick(['1', '07', '2.0', 'True', 'None'])}`,
      () => `ansible_host=192.0.2.${pick([1, 2, 3])}`,
    ]
    return generators.flatMap(generate => (chance(0.3) ? [generate()] : []))
  }
  const half = Math.ceil(hosts.length / 2)
  const hostLines = (groupHosts: readonly string[]) =>
    groupHosts.map(host => [host, ...generateHostVars()].join(chance(0.8) ? ' ' : '   '))
  const groups = [
    ['[dc1]', ...hostLines(hosts.slice(0, half))],
    ['[dc2]', ...hostLines(hosts.slice(half))],
    ['[cassandra:children]', 'dc1', 'dc2  # the second'],
    ['[seeds]', ...hosts.filter((_, i) => i % 2 === 0)],
    ['[all:vars]', `cassandra_dc = ${pick(stringValues)}`, `v_other=${pick(stringValues)}`],
    ['[dc1:vars]', `cassandra_dc=${pick(plainScalars)} # kept`, 'v_flag=False'],
  ]
  return `# hosts\n${groups.map(group => group.join('\n')).join('\n\n')}\n`
}

function generateYamlInventory(context: GeneratorContext): string {
  const { hosts, pick, chance } = context
  const half = Math.ceil(hosts.length / 2)
  const hostLines = (groupHosts: readonly string[], indent: string) =>
    groupHosts.map(host => {
      const hostVars = [
        chance(0.4) ? `ansible_host: 192.0.2.${pick([1, 2, 3])}` : '',
        chance(0.4) ? `cassandra_rack: ${pick(['r1', '010', 'yes', "'a b'"])}` : '',
      ].filter(Boolean)
      return `${indent}${host}:${hostVars.length > 0 ? ` {${hostVars.join(', ')}}` : ''}`
    })
  return [
    'all:',
    '  vars:',
    `    v_other: ${pick(plainScalars)}`,
    '  children:',
    '    cassandra:',
    '      children:',
    '        dc1:',
    '          hosts:',
    ...hostLines(hosts.slice(0, half), '            '),
    `          vars: {cassandra_dc: ${pick(plainScalars)}, v_flag: no}`,
    '        dc2:',
    '          hosts:',
    ...hostLines(hosts.slice(half), '            '),
    '    seeds:',
    '      hosts:',
    ...hosts.filter((_, i) => i % 2 === 0).map(host => `        ${host}:`),
    '',
  ].join('\n')
}

function generateVariables({ pick, chance }: GeneratorContext, probability: number): string {
  const quoted = () => `'${pick(stringValues).replaceAll("'", "''")}'`
  const generators: (() => string)[] = [
    ...stringVariables.map(name => () => `${name}: ${chance(0.5) ? pick(plainScalars) : quoted()}`),
    () => `cassandra_seeds: [10.0.0.1, ${quoted()}]`,
    () => 'cassandra_seeds:\n  - 10.0.0.1\n  - "{{ inventory_hostname }}"',
    () => `v_list: [${pick(['1, 2', 'b, a, b', '{k: 1}, {k: 2}', ''])}]`,
    () => `v_number: ${pick(['1', '16', '2.5', '1_000', '1e3', '-4'])}`,
    () => `v_flag: ${pick(['yes', 'false', '0', "''"])}`,
    () =>
      `v_dictionary:\n  num_tokens: ${pick(['16', '32'])}\n  name: "{{ v_text | default('none') }}"\n  rows: [1, 2]`,
    () =>
      `v_filled: "${pick(['{{ v_number }}', 'x-{{ v_other }}', '{{ v_list }}', '{% if v_flag %}a{% else %}b{% endif %}'])}"`,
    () => 'v_address: "{{ ansible_default_ipv4.address }}"',
    () => 'v_secret: SECRET',
  ]
  const chosen = generators.filter(() => chance(probability)).map(generate => generate())
  return `---\n${chosen.join('\n')}\n`
}

/** Generates lines of a template, some of them inside conditions and loops. */
function generateBody(context: GeneratorContext, depth: number): string {
  const { random, pick, chance } = context
  const count = 2 + Math.floor(random() * (depth > 1 ? 7 : 3))
  const generateLine = (): string => {
    const kind = depth > 0 ? random() : 0
    if (kind < 0.6)
      return `k${Math.floor(random() * 90)}: ${chance(0.8) ? `{{ ${generateScalar(context, 2)} }}` : `"{{ ${generateList(context)} | join(',') }}"`}\n`
    if (kind < 0.75)
      return `{% if ${generateCondition(context)} %}\n${generateBody(context, depth - 1)}${chance(0.5) ? `{% else %}\n${generateBody(context, 0)}` : ''}{% endif %}\n`
    if (kind < 0.87)
      return `${chance(0.3) ? '{%-' : '{%'} for one in ${generateList(context)} ${chance(0.3) ? 'if loop is defined or one ' : ''}%}\n- {{ one }}{% if not loop.last %},{% endif %}\n{% endfor %}\n`
    if (kind < 0.93) return `{% set mine = ${generateScalar(context, 1)} %}\nmine: {{ mine }}\n`
    return pick([
      '{# a note #}\n',
      '# {{ "a" }}\n',
      '  {%- if true %} x {% endif -%}\n  next\n',
      '{% raw %}{{ a }}{% endraw %}\n',
      '\n',
    ])
  }
  return Array.from({ length: count }, generateLine).join('')
}

function generateScalar(context: GeneratorContext, depth: number): string {
  const { pick } = context
  const simple = () =>
    pick([
      ...stringVariables,
      'v_number',
      'v_filled',
      'v_flag',
      'v_secret',
      'v_address',
      'inventory_hostname',
      'ansible_host',
      'ansible_default_ipv4.address',
      'v_dictionary.name',
      "v_dictionary['num_tokens']",
      'hostvars[inventory_hostname].cassandra_dc',
      "hostvars[groups['seeds'][0]].v_other",
      "'fixed'",
      '16',
    ])
  if (depth === 0) return simple()
  const inner = () => generateScalar(context, depth - 1)
  return pick([
    simple,
    () => `${simple()} | default('d')`,
    () => `${simple()} | default(${inner()})`,
    () => `${inner()} | string | upper`,
    () => `(${inner()} | string) ~ '-' ~ ${inner()}`,
    () => `${inner()} if ${generateCondition(context)} else ${inner()}`,
    () => `${inner()} | string | replace('a', 'b')`,
    () => `v_number | default(3) | int ${pick(['+', '*', '-', '//', '%'])} 2`,
    () => `(${generateList(context)}) | ${pick(['length', 'first', 'last', 'join', 'unique | list', 'sort | list'])}`,
    () => `(${generateList(context)})[0]`,
    () => `v_dictionary | default({'a': 1}) | to_nice_yaml(indent=2)`,
    () => `v_flag | default(false) | bool | ${pick(['lower', 'ternary("on", "off")', 'int'])}`,
  ])()
}

function generateList(context: GeneratorContext): string {
  const { pick } = context
  return pick([
    ...listVariables,
    "groups['cassandra']",
    "groups['seeds']",
    "groups['dc1'] + groups['dc2']",
    "groups['cassandra'][:2]",
    "groups['cassandra'] | map('extract', hostvars, 'cassandra_dc') | unique | list",
    "groups['cassandra'] | reject('equalto', inventory_hostname) | list",
    "groups['seeds'] | map('extract', hostvars, ['ansible_default_ipv4', 'address']) | list",
    "['a', 1, true]",
    'range(3) | list',
    "v_other.split(',')",
  ])
}

function generateCondition(context: GeneratorContext): string {
  const { pick } = context
  const name = pick([...stringVariables, 'v_flag', 'v_number', 'v_secret', 'v_address', 'v_missing', 'v_filled'])
  return pick([
    `${name} is defined`,
    `${name} is not defined`,
    `${name} is defined and ${name}`,
    `${name} is defined and ${name} | string | length > 3`,
    `(${name} | default('')) == '${pick(stringValues).replaceAll("'", '')}'`,
    "inventory_hostname in groups['seeds']",
    "'dc1' in group_names",
    'not v_flag | default(true)',
    '(v_number | default(1)) is number',
    `${name} | default('4.0') is search('[0-9]')`,
  ])
}
