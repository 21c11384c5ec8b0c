/** Tests that a Compose project is either read as Compose reads it, or unknown and listed as not analyzed. */

import { describe, expect, test } from 'vitest'
import { buildSnapshot, getFindings } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { readDeployments } from './deployment-case.ts'
import { summarizeNodes } from './summarize-nodes.ts'

const indent = (lines: string) => lines.replace(/^(?=.)/gm, '    ')
/** The given lines start on line 4. */
const service = (lines: string, image = 'cassandra:4.1') =>
  `#- compose.yaml\nservices:\n  db:\n    image: ${image}\n${indent(lines)}\n`
const override = (text: string) => `#- compose.override.yaml\nservices:\n${text}\n`
const summarize = (fixture: string) => summarizeNodes(fixture, 'num_tokens')

describe('input that is not interpreted', () => {
  test.each([
    ['an unknown key', 'provider: {type: cloud}'],
    ['a missing env_file', 'env_file: site.env'],
    ['a missing mounted file', 'volumes: [./node.yaml:/etc/cassandra/cassandra.yaml]'],
    ['a folder of the machine', 'volumes: [/srv/conf:/etc/cassandra]'],
    ['a variable without a value', 'environment: [CASSANDRA_NUM_TOKENS]'],
    ['a foreign container', 'volumes_from: ["container:conf"]'],
    ['a missing Dockerfile', 'build: ./image'],
    ['a missing script', 'command: sh -c "/setup.sh && docker-entrypoint.sh cassandra -f"'],
    ['a file that a property names', 'command: -Dcassandra.config=file:///conf/node.yaml'],
  ])('%s makes the values unknown', (_, lines) => {
    const { nodes, listed } = summarize(service(lines))
    expect(nodes).toEqual(['db ?'])
    expect(listed).toHaveLength(1)
  })

  test.each([
    ['a variable in replicas', 'deploy: {replicas: "${NODES}"}'],
    ['global mode', 'deploy: {mode: global}'],
    ['a missing base', 'extends: {file: base.yaml, service: node}'],
    ['a cycle of bases', 'extends: db'],
  ])('%s leaves no partial cluster', (_, lines) => {
    const fixture = `${service(lines)}  db2: {image: "cassandra:4.1"}\n`
    expect(summarize(fixture)).toMatchObject({ nodes: [], listed: ['compose.yaml:4'] })
  })

  test('an unknown image is listed only if the service is set up like a node', () => {
    expect(summarize(service('ports: [9042]', '${DB_IMAGE}'))).toMatchObject({ nodes: [], listed: ['compose.yaml:3'] })
    expect(summarize(service('environment: [CASSANDRA_SEEDS=db]', 'acme/store:2')).listed).toHaveLength(1)
    expect(summarize(service('environment: [CASSANDRA_NUM_TOKENS=8]', 'postgres:16')).listed).toEqual([])
    expect(summarize('#- compose.yaml\nservices:\n  db: {build: ./cassandra}\n').reasons).toContain('Dockerfile')
    expect(summarize(service('environment: [CASSANDRA_SEEDS=db1]', '${API_IMAGE}')).listed).toEqual([])
  })

  test('unrelated services, inert keys and run-time addresses are not listed', () => {
    const node = service('restart: always\nx-owner: storage\nenvironment: ["CASSANDRA_BROADCAST_ADDRESS=${HOST_IP}"]')
    const application = '  api: {build: ./api, env_file: api.env, scale: "${N}", provider: {}}\n'
    expect(summarize(node + application)).toMatchObject({ nodes: ['db 16'], listed: [] })
    expect(summarize(service('volumes: [./data:/bitnami]', 'bitnami/cassandra:4.1'))).toMatchObject({
      nodes: ['db 256'],
      listed: [],
    })
  })

  test('a missing env_file hides earlier values but not later ones', () => {
    const file = '#- a.env\nCASSANDRA_NUM_TOKENS=8\n'
    expect(summarize(service('env_file: [a.env, b.env]') + file).nodes).toEqual(['db ?'])
    expect(summarize(service('env_file: [b.env, a.env]') + file).nodes).toEqual(['db 8'])
    expect(summarize(service('env_file: [a.env, {path: b.env, required: false}]') + file)).toMatchObject({
      nodes: ['db 8'],
      listed: [],
    })
  })

  test('an override that Compose loads only on request is listed', () => {
    const overlay = (lines: string) => `${service('')}#- compose.prod.yaml\nservices:\n  db: {${lines}}\n`
    expect(summarize(overlay('scale: 3')).listed).toEqual(['compose.prod.yaml:2'])
    expect(summarize(overlay('restart: always')).listed).toEqual([])
  })

  test('a missing include and a second document are listed', () => {
    expect(summarize(`${service('')}include: [other/compose.yaml]\n`)).toMatchObject({
      nodes: ['db 16'],
      listed: ['compose.yaml:5'],
    })
    expect(summarize(`${service('')}---\nservices: {db: {scale: 2}}\n`)).toMatchObject({
      nodes: [],
      listed: ['compose.yaml:5'],
    })
  })

  test.each([
    ['scylladb/scylla:6.2', 'ScyllaDB'],
    ['datastax/dse-server:6.8.40', 'DSE'],
    ['datastax/hcd:1.1.0', 'HCD'],
  ])('%s is listed once per file', (image, product) => {
    const { listed, reasons } = summarize(
      `${service('', image)}  db2: {image: "${image}"}\n#- image/Dockerfile\nFROM ${image}\n`,
    )
    expect(listed).toEqual(['compose.yaml:3', 'image/Dockerfile:1'])
    expect(reasons).toContain(product)
  })

  test('a version without a catalog has no known defaults', () => {
    expect(summarize(service('', 'cassandra:2.1'))).toMatchObject({ nodes: ['db ?'], listed: ['compose.yaml:3'] })
    const [finding] = getFindings('migration/judged-as-later-release', service('', 'cassandra:3.9'))
    expect(finding?.message).toContain('Cassandra 3.9 as if it were 3.11')
  })
})

describe('the encoding of variable files', () => {
  const readWith = (path: string, file: object) => {
    const { files } = parseFixture(service('env_file: a.env\nscale: ${N:-1}'))
    const others = [
      { path: 'a.env', text: '' },
      { path: '.env', text: '' },
    ].filter(other => other.path !== path)
    return readDeployments([...files, ...others, { path, text: '', ...file }])[0]!
  }
  test('a byte order mark is skipped', () => {
    expect(readWith('.env', { text: '\ufeffN=2\n' }).nodes).toHaveLength(2)
  })
  test.each(['.env', 'a.env'])('Compose rejects %s in UTF-16', path => {
    expect(readWith(path, { text: 'N=2\n', encoding: 'utf-16' }).notAnalyzed?.[0]?.reason).toContain('UTF-16')
  })
})

describe('forms that are read as Compose reads them', () => {
  const tokens = (count: number) => `environment: {CASSANDRA_NUM_TOKENS: ${count}}`
  const yaml = '#- conf/cassandra.yaml\nnum_tokens: 8\n'
  test.each([
    [
      'COMPOSE_FILE',
      `${service('')}#- .env\nCOMPOSE_FILE=compose.yaml:big.yaml\n#- big.yaml\nservices: {db: {${tokens(8)}}}\n`,
    ],
    ['a file with any name', service(tokens(8)).replace('compose.yaml', 'infra/db.yml')],
    [
      'a list of included paths',
      `#- compose.yaml\ninclude: [{path: [a.yaml, b.yaml]}]\n${service(tokens(4)).replace('compose', 'a')}#- b.yaml\nservices: {db: {${tokens(8)}}}\n`,
    ],
    ['a reset service', `${service(tokens(8))}  db2: {image: "cassandra:4.1"}\n${override('  db2: !reset null')}`],
    ['a reset parent key', service(`${tokens(8)}\ndeploy: {replicas: 3}`) + override('  db: {deploy: !reset {}}')],
    ['an overridden service', service('scale: 2') + override(`  db: !override {image: "cassandra:4.1", ${tokens(8)}}`)],
    [
      'selected profiles',
      `${service(`${tokens(8)}\nprofiles: [new]`)}  old: {image: "cassandra:3.11", profiles: [old]}\n#- .env\nCOMPOSE_PROFILES=new\n`,
    ],
    [
      'a template under a profile',
      `#- compose.yaml\nservices:\n  base: {image: "cassandra:4.1", profiles: [never]}\n  db: {extends: base, profiles: !reset [], ${tokens(8)}}\n`,
    ],
    ['the working folder', service('volumes: ["${PWD}/conf/cassandra.yaml:/etc/cassandra/cassandra.yaml"]') + yaml],
    [
      'volumes_from',
      `${service('volumes_from: ["conf:rw"]')}  conf: {image: busybox, volumes: ["./conf:/etc/cassandra"]}\n${yaml}`,
    ],
    [
      'cassandra.config',
      service(`${tokens(4)}\nvolumes: ["./conf:/conf"]\ncommand: -Dcassandra.config=file:///conf/cassandra.yaml`) +
        yaml,
    ],
    [
      'an exported variable',
      service('command: sh -c "export CASSANDRA_NUM_TOKENS=8; exec docker-entrypoint.sh cassandra -f"'),
    ],
    [
      'a copied file',
      service(
        'volumes: ["./conf:/in:ro"]\ncommand: sh -c "cp /in/* /etc/cassandra/ && docker-entrypoint.sh cassandra"',
      ) + yaml,
    ],
    [
      'an inline Dockerfile',
      service('build:\n  dockerfile_inline: |\n    FROM cassandra:4.1\n    ENV CASSANDRA_NUM_TOKENS=8', 'store'),
    ],
    [
      'a merged build',
      `${service('build: ./image', 'store')}${override('  db: {build: {args: [N=8]}}')}#- image/Dockerfile\nFROM cassandra:4.1\nARG N=4\nENV CASSANDRA_NUM_TOKENS=$N\n`,
    ],
    [
      'a copy into a folder',
      `${service('build: .', 'store')}#- Dockerfile\nFROM cassandra:4.1\nCOPY conf/*.yaml agent.jar $CASSANDRA_CONF\n${yaml}`,
    ],
  ])('%s', (_, fixture) => {
    expect(summarize(fixture)).toMatchObject({ nodes: ['db 8'], listed: [] })
  })

  test('a reset variable gets the default', () => {
    const reset = override('  db: {environment: {CASSANDRA_NUM_TOKENS: !reset null}}')
    expect(summarize(service(tokens(8)) + reset).nodes).toEqual(['db 16'])
  })

  test('a variable in a list cannot be reset', () => {
    const reset = override('  db: {environment: {CASSANDRA_NUM_TOKENS: !reset null}}')
    expect(summarize(service('environment: [CASSANDRA_NUM_TOKENS=8]') + reset).nodes).toEqual(['db 8'])
  })

  test('a variables file that is listed again keeps its first position', () => {
    const files = '#- a.env\nCASSANDRA_NUM_TOKENS=4\n#- b.env\nCASSANDRA_NUM_TOKENS=8\n'
    const fixture = service('env_file: [a.env, b.env]') + override('  db: {env_file: a.env}') + files
    expect(summarize(fixture).nodes).toEqual(['db 8'])
  })

  test('services under a profile count unless profiles are selected', () => {
    expect(summarize(`${service('profiles: [ring]')}  db2: {extends: db, profiles: [ring]}\n`).nodes).toHaveLength(2)
  })

  test('an image that another service builds is that build', () => {
    const fixture = `${service('build: .', 'store')}  db2: {image: store}\n#- Dockerfile\nFROM cassandra:4.1\n`
    expect(summarize(fixture).nodes).toEqual(['db 16', 'db2 16'])
  })

  test('the project name is a variable and part of the container names', () => {
    const fixture = `${service('environment:\n  CASSANDRA_SEEDS: shop-db-1\n  CASSANDRA_DC: ${COMPOSE_PROJECT_NAME}')}name: shop\n`
    expect(summarizeNodes(fixture, 'dc').nodes).toEqual(['db shop'])
    expect(readDeployments(parseFixture(fixture).files)[0]?.nodes[0]?.hostNames).toContain('shop-db-1')
  })

  test('an override replaces a static address', () => {
    const address = (ip: string) => `networks: {ring: {ipv4_address: ${ip}}}`
    const fixture = service(address('10.0.0.1')) + override(`  db: {${address('10.0.0.2')}}`)
    expect(summarizeNodes(fixture, 'listen_address').nodes).toEqual(['db 10.0.0.2'])
  })

  test('the Bitnami image writes its variables, also over commented settings', () => {
    const variables =
      'environment:\n  CASSANDRA_CFG_YAML_PHI_CONVICT_THRESHOLD: 12\n  CASSANDRA_AUTO_SNAPSHOT_TTL: 7d\n  CASSANDRA_TRUSTSTORE_PASSWORD: hunter2'
    const settings = ['phi_convict_threshold', 'auto_snapshot_ttl', 'truststore_password']
    expect(summarizeNodes(service(variables, 'bitnami/cassandra:5.0'), ...settings)).toMatchObject({
      nodes: ['db 12 7d ?'],
      listed: [],
    })
  })
})

test('the Bitnami image writes a property that the default file has as a comment', () => {
  const fixture = service('environment: [CASSANDRA_CFG_RACKDC_PREFER_LOCAL=true]', 'bitnami/cassandra:4.1')
  expect(readDeployments(parseFixture(fixture).files)[0]?.nodes[0]?.rackdc?.text).toMatch(/^prefer_local= ?true$/m)
})

test('a mounted script is read although it does not mention Cassandra', () => {
  const start = 'volumes: [./delay.sh:/delay.sh]\ncommand: sh -c "/delay.sh && docker-entrypoint.sh cassandra -f"'
  const { deployments } = buildSnapshot(parseFixture(`${service(start)}#- delay.sh\nsleep 30\n`))
  expect(deployments.map(({ notAnalyzed }) => notAnalyzed)).toEqual([[]])
})

test('containers that bypass the entrypoint are separate clusters', () => {
  const countClusters = (lines: string) =>
    buildSnapshot(parseFixture(service(`scale: 2\nenvironment: [CASSANDRA_SEEDS=db]\n${lines}`))).clusters.length
  expect(countClusters('entrypoint: [cassandra, -f]')).toBe(2)
  expect(countClusters('')).toBe(1)
})

describe('commands that change the configuration', () => {
  const summarizeScript = (code: string) => {
    const script = `#- start.sh\n${code}\nexec docker-entrypoint.sh cassandra -f\n`
    return summarizeNodes(
      service('volumes: ["./start.sh:/start.sh"]\nentrypoint: /start.sh') + script,
      'num_tokens',
      'authenticator',
      'dc',
    )
  }
  test.each([
    ["sed -i 's/AllowAllAuthenticator/PasswordAuthenticator/' /etc/cassandra/cassandra.yaml", 'db 16 ? dc1'],
    ['CONF=/etc/cassandra/cassandra.yaml\necho "num_tokens: 4" >> "$CONF"', 'db ? AllowAllAuthenticator dc1'],
    ["sed -i 's/16/4/' $CASSANDRA_CONF/cassandra.yaml", 'db ? ? dc1'],
    ['envsubst < /template > /etc/cassandra/cassandra-rackdc.properties', 'db 16 AllowAllAuthenticator ?'],
    ['cp -r /mnt/site/* /etc/cassandra/', 'db ? ? ?'],
    ['export CASSANDRA_DC=$(hostname -d)', 'db 16 AllowAllAuthenticator ?'],
    ['if [ -f /east ]; then export CASSANDRA_DC=east; fi', 'db 16 AllowAllAuthenticator ?'],
  ])('%s', (code, node) => {
    expect(summarizeScript(code)).toMatchObject({ nodes: [node], listed: [expect.stringContaining('start.sh')] })
  })

  test('reading a file, backing it up and waiting change nothing', () => {
    const code =
      'grep seeds /etc/cassandra/cassandra.yaml\ncp /etc/cassandra/cassandra.yaml /tmp/cassandra.yaml\nchown -R cassandra /etc/cassandra\n/wait-for-it.sh db1:9042'
    expect(summarizeScript(code)).toMatchObject({ nodes: ['db 16 AllowAllAuthenticator dc1'], listed: [] })
  })

  test('a file that is copied after a RUN instruction replaces its result', () => {
    const build = (lines: string) =>
      `${service('build: .', 'store')}#- cassandra.yaml\nnum_tokens: 8\n#- Dockerfile\nFROM cassandra:4.1\n${lines}\n`
    const [run, copy] = ['RUN rm /etc/cassandra/cassandra.yaml', 'COPY cassandra.yaml /etc/cassandra/']
    expect(summarize(build(`${run}\n${copy}`))).toMatchObject({ nodes: ['db 8'], listed: [] })
    expect(summarize(build(`${copy}\n${run}`))).toMatchObject({ nodes: ['db ?'], listed: ['Dockerfile:3'] })
  })
})

describe('limits', () => {
  test('replicas and layers are not truncated', () => {
    expect(summarize(service('scale: 201')).nodes).toHaveLength(201)
    const chain = Array.from({ length: 59 }, (_, i) => `  db${i + 1}: {extends: db${i || ''}}\n`)
    expect(summarize(service('') + chain.join('')).nodes).toHaveLength(60)
  })
  test('too many nodes or instructions stop the reader', () => {
    expect(() => summarize(`${service('scale: 6000')}  db2: {extends: db}\n`)).toThrow('10,000 declared nodes')
    expect(() => summarize(`#- Dockerfile\nFROM cassandra\n${'USER a\n'.repeat(2000)}`)).toThrow('2,000 instructions')
  })
})
