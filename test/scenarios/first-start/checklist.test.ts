/** The list of what the files cannot show has a line exactly where that line applies. */
import { describe, expect, test } from 'vitest'
import { analyse } from '../../../server/src/library/analyse.ts'
import { parseFixture } from '../../support/fixture.ts'

function describeStart(fixture: string, edit = (text: string, _path: string) => text) {
  const files = parseFixture(fixture).files.map(({ path, text }) => ({ path, text: edit(text, path) }))
  const { firstStart, findings } = analyse(files, { notDeployed: true }).check
  expect(findings.filter(({ severity }) => severity === 'error').map(({ headline }) => headline)).toEqual([])
  return firstStart!
}

const [one, three] = ['#- cluster: 1x1\n', '#- cluster: 1x3\n']
const onAll = (lines: string) => `#- dc1/*/cassandra.yaml (patch)\n${lines}\n`
const script = (...statements: string[]) => `#- schema.cql\n${statements.join('\n')}\n`
const keyspace = (name: string, verb = 'CREATE') =>
  `${verb} KEYSPACE ${name} WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};`
const driver = (folder: string, lines = '', datacenter = 'basic.load-balancing-policy.local-datacenter = dc1') => `
#- ${folder}/application.conf
datastax-java-driver {
  basic.contact-points = ["10.20.1.11:9042", "10.20.1.12:9042"]
  basic.session-keyspace = shop
  ${datacenter}
  ${lines}
}
`
const python = (name: string) =>
  `#- app/${name}.py\nfrom cassandra.cluster import Cluster\nsession = Cluster(["10.20.1.11", "10.20.1.12"]).connect("shop")\n`

const internode = 'The firewalls let the nodes reach each other on TCP port 7000, and let no other host in.'
const native = 'The firewalls let clients reach the nodes on TCP port 9042.'
const emptyData = 'The data directories are empty. Some packages start Cassandra when they are installed.'
const contactPoints = 'Every client has addresses of these nodes as its contact points.'
const clocks =
  'Synchronize the clocks of all nodes and clients, for example with chrony. The write with the latest timestamp wins.'
const swap =
  'Swap is off on every node: run `swapoff -a`, and remove it from `/etc/fstab`. A node that swaps seems to be up, but answers slowly.'
const nativeWithLogins = `${native} Until the passwords are set, let only yourself in.`
const usual = [internode, native, clocks, swap, emptyData, contactPoints]
const listUnusual = (...input: Parameters<typeof describeStart>) =>
  describeStart(...input).checklist.filter(line => ![...usual, nativeWithLogins].includes(line))

test('a plain cluster needs ports, empty directories and an order', () => {
  expect(describeStart(three)).toEqual({
    checklist: usual,
    steps: [
      expect.stringMatching(/^On each node, copy its `cassandra.yaml` and `cassandra-rackdc.properties`/),
      expect.stringMatching(/^Start the nodes one at a time, in this order: db1, db2, db3\. .* shows it as `UN`/),
    ],
    order: ['db1', 'db2', 'db3'],
  })
})

test('a single node needs no port for other nodes, and no order', () => {
  expect(describeStart(one)).toEqual({
    checklist: [native, swap, emptyData, contactPoints],
    steps: [expect.any(String), expect.stringMatching(/^Start the node\./)],
    order: ['db1'],
  })
})

test('a schema without nodes has no first start', () => {
  expect(describeStart(script(keyspace('shop')))).toBeUndefined()
})

test('a port that a template fills in gets no line', () => {
  const ports = onAll('storage_port: {{ gossip }}\nnative_transport_port: {{ cql }}')
  expect(describeStart(three + ports).checklist).toEqual([clocks, swap, emptyData, contactPoints])
})

test('a seed without files starts first', () => {
  expect(listUnusual(three, text => text.replace(/seeds: "/, '$&10.20.1.50,'))).toEqual([
    'Seed 10.20.1.50, which no file here configures, starts before these nodes.',
  ])
})

test('containers need empty volumes, and no open ports', () => {
  const compose = '#- compose.yaml\nservices:\n  db:\n    image: cassandra:5.0\n'
  expect(describeStart(compose).checklist).toEqual(['The data volumes are empty.', contactPoints])
})

test('Kubernetes starts the pods in its own order', () => {
  const datacenter = `#- dc1.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: dc1 }
spec: { clusterName: shop, serverType: cassandra, serverVersion: 4.1.8, size: 3 }
`
  expect(describeStart(datacenter)).toMatchObject({ steps: [], order: [] })
  expect(describeStart(datacenter).checklist).toContain('The data volumes are empty.')
})

test('directories that no package creates need an owner', () => {
  const directories = onAll(
    'data_file_directories: [/srv/a, /var/lib/cassandra/b]\nhints_directory: /var/lib/cassandra-hints',
  )
  expect(listUnusual(three + directories)).toEqual([
    'The user that runs Cassandra can write to /srv/a and /var/lib/cassandra-hints on every node. No package creates these directories.',
  ])
})

describe('tunnels', () => {
  const mesh = `${three}#- mesh: 3\n`
  const clientsInside = expect.stringMatching(/^Each client runs on a peer of the mesh/)
  const examples = expect.stringMatching(/^The endpoints of .*db1.* are examples/)
  const inDb2 = (pattern: RegExp, replacement: string) => (text: string, path: string) =>
    path === 'dc1/db2/wg0.conf' ? text.replace(pattern, replacement) : text

  test('list a warning that may stop one', () => {
    expect(describeStart(mesh, inDb2(/AllowedIPs = /, 'AllowedIPs = +')).checklist[0]).toMatch(
      /^The finding at dc1\/db2\/wg0\.conf:\d+ can stop the start/,
    )
  })

  test('have no line about endpoints that are real', () => {
    expect(listUnusual(mesh, text => text.replaceAll('192.0.2.', '10.99.0.')).join()).not.toContain('example')
  })

  test('need their port, and come up before the nodes', () => {
    expect(listUnusual(mesh)).toEqual([examples, 'UDP port 51820 is open on every host.', clientsInside])
    expect(describeStart(mesh).steps.join(' ')).toMatch(/enable --now.*latest-handshakes.*Start the nodes/)
  })

  test.each([
    [
      /PrivateKey.*/,
      'PostUp = wg set %i private-key /etc/wireguard/key',
      'Check that the private key on db2 belongs to the PublicKey that its peers list.',
    ],
    [/Address.*/, 'Address = {{ address }}', undefined],
  ])('with %s replaced by "%s"', (pattern, replacement, line) => {
    const edit = inDb2(pattern, replacement)
    expect(listUnusual(mesh, edit)).toEqual([examples, 'UDP port 51820 is open on every host.', clientsInside])

    // The first step copies the key.
    expect(describeStart(mesh, edit).steps[1]).toContain(line ?? 'Check the tunnels')
  })
})

describe('stores', () => {
  const stores = 'keystore: /k.p12, keystore_password: a-Secret, truststore: /t.p12, truststore_password: a-Secret'
  const betweenNodes = (more = '') =>
    onAll(`server_encryption_options: { internode_encryption: all, ${stores}${more} }`)
  const forClients = (more = '') => onAll(`client_encryption_options: { enabled: true, ${stores}${more} }`)
  const opens = 'Cassandra may read those files, and the configured passwords open them.'
  const trusts = "Each truststore has the authority that signed the other side's certificate."
  const both = ['/k.p12 and /t.p12 exist on every node.', opens, trusts]
  const named = expect.stringContaining('names the address at which clients reach it')
  const usesTls = "Every client uses TLS, and trusts the nodes' certificates."

  test.each([
    ['between nodes', betweenNodes(), both],
    [
      'between nodes that check names',
      betweenNodes(', require_endpoint_verification: true'),
      [...both, "Each node's certificate names its address, because require_endpoint_verification is on."],
    ],
    ['for clients', forClients(), ['/k.p12 exists on every node.', opens, named, usesTls]],
    [
      'for clients, beside a check of names that is not in use',
      forClients() +
        onAll('server_encryption_options: { internode_encryption: none, require_endpoint_verification: true }'),
      ['/k.p12 exists on every node.', opens, named, usesTls],
    ],
    [
      'for clients with certificates',
      forClients(', require_client_auth: true'),
      [...both, named, usesTls, 'Every client has a certificate of its own, because require_client_auth is on.'],
    ],
    [
      'for the clients of one node',
      forClients(', require_client_auth: true').replace('*', 'db3'),
      [
        '/k.p12 and /t.p12 exist on db3.',
        opens,
        trusts,
        named,
        usesTls,
        'Every client has a certificate of its own, because require_client_auth is on.',
      ],
    ],
  ])('with TLS %s', (_, tls, lines) => {
    expect(listUnusual(three + tls)).toEqual(lines)
  })

  test('a client that checks no names needs none in the certificates', () => {
    const tls = (checks: boolean) =>
      driver('app', `advanced.ssl-engine-factory { class = DefaultSslEngineFactory, hostname-validation = ${checks} }`)
    expect(listUnusual(three + forClients() + tls(true))).toContainEqual(named)
    expect(listUnusual(three + forClients() + tls(false))).not.toContainEqual(named)
  })

  test('a single node is named', () => {
    expect(listUnusual(one + forClients())[0]).toBe('/k.p12 exists on db1.')
  })
})

describe('clients', () => {
  const shop = three + script(keyspace('shop'), keyspace('system_auth', 'ALTER'))
  const passwords = onAll('authenticator: PasswordAuthenticator')
  const credentials = 'advanced.auth-provider { class = PlainTextAuthProvider, username = app, password = a-Secret }'

  test('one whose files show everything gets no line', () => {
    expect(describeStart(shop + passwords + driver('app', credentials)).checklist).toEqual([
      internode,
      nativeWithLogins,
      clocks,
      swap,
      emptyData,
    ])
  })

  test('the Python driver needs no name of the only datacenter, but a login', () => {
    expect(listUnusual(shop + passwords + python('web'))).toEqual([])

    // The roles exist only after the other steps.
    expect(describeStart(shop + passwords + python('web')).steps.at(-1)).toBe(
      'Check that client web.py logs in with the name and password of a role.',
    )
    expect(describeStart(shop + passwords + python('web') + python('jobs')).steps.at(-1)).toBe(
      'Check that each of the clients jobs.py and web.py logs in with the name and password of a role.',
    )
  })

  test('code that logs in gets no line', () => {
    const login = python('web').replace('])', '], auth_provider=PlainTextAuthProvider("app", secret))')
    expect(
      listUnusual(
        shop + passwords + login.replace('session =', 'from cassandra.auth import PlainTextAuthProvider\n$&'),
      ),
    ).toEqual([])
  })

  test('the Java driver needs that name', () => {
    const fromEnvironment = `basic.load-balancing-policy.local-datacenter = \${DC}`
    expect(listUnusual(shop + driver('app', '', fromEnvironment) + python('web'))).toEqual([
      expect.stringMatching(/ sets its local datacenter to dc1\.$/),
    ])
  })
})

describe('steps', () => {
  const listSteps = (fixture: string) =>
    describeStart(fixture).steps.filter(
      step => !/^Start the|^On each node|^Create the schema|^Check that|default superuser/.test(step),
    )
  const lacks = (what: string) => expect.stringMatching(new RegExp(`^Your scripts .*${what}`))
  const logins = onAll('authenticator: PasswordAuthenticator')
  const grants = onAll('authenticator: PasswordAuthenticator\nauthorizer: CassandraAuthorizer')
  const role = "CREATE ROLE app WITH LOGIN = true AND PASSWORD = 'a-Secret';"

  test.each([
    ['the keyspace of a client', python('web') + script(keyspace('other')), [lacks('CREATE KEYSPACE for shop')]],
    ['nothing', python('web') + script(keyspace('other'), keyspace('shop')), []],
    ['a role', logins + script(keyspace('shop')), [lacks('CREATE ROLE app WITH LOGIN')]],
    ['nothing for logins', logins + script(keyspace('shop'), role), []],
    ['a grant', grants + script(keyspace('shop'), role), [lacks('GRANT for the permissions of each role')]],
    ['nothing for permissions', grants + script(keyspace('shop'), role, 'Grant SELECT ON KEYSPACE shop TO app;'), []],
  ])('the scripts lack %s', (_, files, steps) => {
    expect(listSteps(three + files)).toEqual(steps)
  })

  test('the roles get their replicas at the line that says so, unless there is one node', () => {
    const files = logins + script(role, keyspace('system_auth', 'ALTER'))
    expect(listSteps(three + files)).toEqual([
      expect.stringMatching(
        /ALTER KEYSPACE system_auth at schema\.cql:2\b.*Logins can fail until that repair has finished\.$/,
      ),
    ])
    expect(listSteps(one + files.replace("'dc1': 3", "'dc1': 1"))).toEqual([])
    expect(listSteps(`#- cluster: 1x2\n${files.replace("'dc1': 3", "'dc1': 2")}`)).toHaveLength(1)
  })

  test('the default superuser is replaced, unless a script does that', () => {
    const asks = (files: string) => describeStart(one + files).steps.some(step => step.includes('default superuser'))
    const own = keyspace('shop').replace('3', '1')
    expect(asks(logins + script(own, role))).toBe(true)
    expect(asks(logins + script(own, role, 'ALTER ROLE cassandra WITH LOGIN = false;'))).toBe(false)
    expect(asks(script(own))).toBe(false)
  })

  test('a keyspace must exist before the node that allocates its tokens for it', () => {
    const allocates = '#- dc1/db3/cassandra.yaml (patch)\nallocate_tokens_for_keyspace: shop\n'
    expect(describeStart(three + allocates + script(keyspace('shop'))).steps[1]).toContain(
      'Create keyspace `shop` before you start db3, which allocates its tokens for it.',
    )
  })

  test('one script gets its command, and migrations are left to their tool', () => {
    const migrations = `#- db/V1__shop.cql\n${keyspace('shop')}\n#- db/V2__logs.cql\n${keyspace('logs')}\n`
    expect([script(keyspace('shop')), migrations].map(files => describeStart(three + files).steps.at(-1))).toEqual([
      'Create the schema with `cqlsh 10.20.1.11 -f schema.cql`.',
      'Create the schema from db/V1__shop.cql and db/V2__logs.cql, unless your deployment or migration tool does that.',
    ])
  })
})
