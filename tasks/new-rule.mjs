/**
 * `npm run new-rule group/name [scope]`: creates a rule and adds it to all-rules.ts. The new rule reports a placeholder
 * value that no real file has, so it can be changed one step at a time. `test:rule` fails until every TODO is gone.
 */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'

const root = join(dirname(fileURLToPath(import.meta.url)), '..')
const [id = '', scope = 'node'] = process.argv.slice(2)
const mark = `warning[${id}]: TODO`
const wording = ["headline: 'TODO: say what is wrong'", "help: 'TODO: give the next action'"]
const message = wording.join(', ')

/** The starting point for scopes whose subject is a node or has nodes. `loop` opens a block that binds `node`. */
function settingTemplate(parameter, loop, edit = '') {
  const lines = [
    "const setting = getNumberSetting(node, 'concurrent_reads')",
    "if (setting.kind === 'known' && setting.value === 12345 && setting.span)",
    '  yield {',
    '    span: setting.span,',
    ...wording.map(field => `    ${field},`),
    "    entities: [nodeSettingEntity(node, 'concurrent_reads')],",
    '  }',
  ]
  return {
    imports: [
      "import { getNumberSetting } from '../../model/node/setting.ts'",
      "import { nodeSettingEntity } from '../../model/entity.ts'",
    ],
    bad: `#- cluster: 1x3\n${edit}#- dc1/db1/cassandra.yaml (patch)\nconcurrent_reads: 12345\n#                 ^^^^^ ${mark}`,
    good: ['12345', '32'],
    parameter,
    body: loop ? [loop, ...lines.map(line => `  ${line}`), '}'] : lines,
  }
}

const replication = "  WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};"
const wireGuardFile = '#- wg0.conf\n[Interface]\nPostUp = wg set %i private-key /etc/wireguard/private.key'

const templates = {
  file: {
    bad: `#- cassandra-rackdc.properties\ndc=dc1\nrack=replace_me\n#    ^^^^^^^^^^ ${mark}`,
    good: ['replace_me', 'r1'],
    parameter: '{ parsed: { file } }',
    body: [
      "const start = file.text.indexOf('replace_me')",
      `if (start >= 0) yield { span: { file, start, end: start + 10 }, ${message} }`,
    ],
  },
  node: settingTemplate('node'),
  datacenter: settingTemplate('datacenter', 'for (const node of datacenter.nodes) {'),
  cluster: settingTemplate('cluster', 'for (const node of cluster.nodes) {'),
  keyspace: {
    bad: `#- cluster: 1x3\n#- schema.cql\nCREATE KEYSPACE replace_me\n--              ^^^^^^^^^^ ${mark}\n${replication}`,
    good: ['replace_me', 'shop'],
    parameter: 'keyspace',
    body: [`if (keyspace.name === 'replace_me') yield { span: keyspace.nameSpan, ${message} }`],
  },
  mesh: {
    imports: ["import { hostEntity } from '../../model/entity.ts'"],
    bad: `${wireGuardFile}\nListenPort = 54329\n#            ^^^^^ ${mark}`,
    good: ['54329', '51820'],
    parameter: 'mesh',
    body: [
      'for (const iface of mesh.interfaces) {',
      '  const port = iface.file.interface.listenPort',
      "  if (port.kind === 'known' && port.value === 54329 && port.span)",
      `    yield { span: port.span, ${message}, entities: [hostEntity(iface)] }`,
      '}',
    ],
  },
  foretell: {
    bad: `#- foretell.yaml\nlongestOutage: 12345ms\n#              ^^^^^^^ ${mark}`,
    good: ['12345ms', '2h'],
    parameter: '{ config }',
    body: [
      'const outage = config.longestOutageMillis',
      `if (outage?.value === 12345) yield { span: outage.span, ${message} }`,
    ],
  },
  change: settingTemplate('change', 'for (const { after: node } of change.nodes) {', '#- edit\n'),
}

if (!/^[a-z]+(?:-[a-z]+)*\/[a-z0-9]+(?:-[a-z0-9]+)*$/.test(id) || !Object.hasOwn(templates, scope)) {
  console.error(`Usage: npm run new-rule group/name [${Object.keys(templates).join('|')}]`)
  process.exit(2)
}
const rules = join(root, 'server/src/core/rules')
const file = join(rules, `${id}.ts`)
if (existsSync(file)) {
  console.error(`Rule ${id} already exists.`)
  process.exit(2)
}
const { imports: modelImports = [], bad, good, parameter, body } = templates[scope]
mkdirSync(dirname(file), { recursive: true })
writeFileSync(
  file,
  `${[...modelImports, "import { defineRule } from '../rule.ts'"].join('\n')}

export default defineRule({
  id: '${id}',
  scope: '${scope}',
  effects: ['breaks-later'],
  certainty: 'advice',
  title: 'TODO: a noun phrase that names the problem',
  description: 'Reports TODO: the condition that the rule checks.',
  rationale: 'TODO: explain what goes wrong, and under which conditions.',
  remedy: 'TODO: say what to change.',
  // TODO: cite what proves the problem.
  sources: ['cassandra.yaml: concurrent_reads'],
  invalid: \`
${bad}
\`,
  valid: { replace: '${good[0]}', with: '${good[1]}' },
  // TODO: replace the examples above and the condition below.
  *check(${parameter}) {
${body.map(line => `    ${line}`).join('\n')}
  },
})
`,
)
const listFile = join(rules, 'all-rules.ts')
const list = readFileSync(listFile, 'utf8')
const name = id.replace(/[/-](\w)/g, (_, letter) => letter.toUpperCase())
const imports = [...list.matchAll(/^import (\w+) from '(\.\/[^']+\/[^']+)'$/gm)].map(match => ({
  name: match[1],
  path: match[2],
}))
imports.push({ name, path: `./${id}.ts` })
imports.sort((a, b) => (a.path < b.path ? -1 : 1))
const lines = imports.map(each => ({ path: each.path, text: `import ${each.name} from '${each.path}'\n` }))
lines.push({ path: './rule.ts', text: "import type { AnyRule } from './rule.ts'\n" })
lines.sort((a, b) => (a.path < b.path ? -1 : 1))
const header = list.slice(0, list.indexOf('import '))
const names = imports.map(each => `  ${each.name},\n`).join('')
writeFileSync(
  listFile,
  `${header}${lines.map(({ text }) => text).join('')}\nexport const allRules: readonly AnyRule[] = [\n${names}]\n`,
)
console.log(`Created ${file.slice(root.length + 1)}. Test it with: npm run test:rule -- ${id}`)
