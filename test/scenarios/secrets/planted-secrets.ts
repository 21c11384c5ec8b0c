/**
 * Fixture with secrets in the places where users really leave them: in every format, under correct and misspelled
 * names, in commands, URLs and comments, and keys pasted into unrelated fields.
 *
 * `«pw»` marks a password and `«key»` a complete WireGuard key.
 */
import { createHash } from 'node:crypto'

const templates: Readonly<Record<string, string>> = {
  'db1/cassandra.yaml': `cluster_name: prod
num_tokens: 16
listen_address: «key»
rpc_address: «key»
broadcast_address: «key»
truststore_pw: «pw»
jmx_passwd: «pw»
api_key: «pw»
auth_token: «pw»
# token: «pw»
# Authorization: Bearer «pw»
# curl -u admin:«pw» http://10.0.0.1/
storage_port: https://admin:«pw»@vault.example/x
native_transport_port: ftp://admin:«pw»@vault.example/x
data_file_directories: jdbc://admin:«pw»@vault.example/x
commitlog_directory: «key»
endpoint_snitch: «key»
partitioner: «key»
key_cache_size: «key»
hinted_handoff_enabled: «key»
max_hint_window: «key»
disk_failure_policy: «key»
internode_compression: «key»
client_encryption_options:
    enabled: true
    keystore_password: «pw»
    keystore_passwrod: «pw»
    storepass: «pw»
    keypass: «pw»
    truststore_password: |
        «pw»
    ? truststore_pasword
    : «pw»
    protocol: «key»
server_encryption_options: { internode_encryption: «key», keystore_password: '«pw»' }
seed_provider:
    - class_name: org.apache.cassandra.locator.SimpleSeedProvider
      parameters: [{ seeds: '«key»' }]
unknown_setting: «key»
other_unknown: -Djavax.net.ssl.keyStorePassword=«pw»
`,
  'db1/cassandra-rackdc.properties': `dc=dc1
rack=r1
password=«pw»
db_pw=«pw»
prefer_local=«key»
ec2_secret=«pw»
dc_suffix=«key»
`,
  'topology/cassandra-topology.properties': `10.0.0.1=dc1:r1
10.0.0.2=«key»
password=«pw»
admin_pw=«pw»
default=https://u:«pw»@host/x
`,
  'db1/jvm-server.options': `-Djavax.net.ssl.keyStorePassword=«pw»
-Djavax.net.ssl.trustStorePassword=«pw»
-Dcom.sun.management.jmxremote.password=«pw»
-javaagent:/opt/agent.jar=host=x,password=«pw»
-javaagent:/opt/agent.jar=token=«pw»
-javaagent:/opt/agent.jar=https://u:«pw»@h/x
-Dvault_pw=«pw»
-Dstorepass=«pw»
-Dgithub.token=«pw»
-Xmx«key»
-Dcassandra.replace_address=«key»
-XX:MaxGCPauseMillis=«key»
-XX:Nothing=«key»
#-Dsome.password=«pw»
`,
  'db1/cassandra-env.sh': `JVM_OPTS="$JVM_OPTS -Djavax.net.ssl.keyStorePassword=«pw»"
JVM_OPTS="$JVM_OPTS -javaagent:/opt/a.jar=password=«pw»"
export PASS=«pw»
DB_PASS=«pw»
GITHUB_TOKEN=«pw»
KEYPASS=«pw»
LOCAL_JMX=«key»
JMX_PORT="«key»"
MAX_HEAP_SIZE="«key»"
HEAP_NEWSIZE="«key»"
mysql -u root -p«pw»
sshpass -p «pw» ssh host
cqlsh -u cassandra -p «pw» host
nodetool -u admin -pw «pw» status
keytool -storepass «pw» -keypass «pw» -list
`,
  'db1/wg0.conf': `[Interface]
PrivateKey = «key»
Address = «key»
Address = 10.9.0.1/«key»
ListenPort = «key»
MTU = «key»
Table = «key»
FwMark = «key»
DNS = «key»
PrivatKey = «key»
SaveConfig = «key»
«key»
PostUp = PGPASSWORD=«pw» psql
PostUp = sshpass -p «pw» ssh host true
PostUp = mysql -p«pw» -e x
PostUp = curl -u admin:«pw» http://x/
PostUp = curl -H "Authorization: Bearer «pw»" http://x/
PostUp = curl https://admin:«pw»@host/x
PostUp = nodetool -pw «pw» status
PostDown = wg set %i private-key <(echo «key»)
# password: «pw»

[Peer]
# «key»
PublicKey = https://a:«pw»@x/
PresharedKey = «key»
PresharedKey = «pw»
AllowedIPs = «key», 10.9.0.2/«key»
Endpoint = «key»
Endpoint = «key»:51820
PersistentKeepalive = «key»

[«key»]
Nothing = «key»
`,
  'schema.cql': `LOGIN bob '«pw»'
CREATE ROLE bob WITH PASSWORD = '«pw»' AND LOGIN = true;
CREATE USER ann WITH PASSWORD '«pw»';
ALTER ROLE bob WITH HASHED PASSWORD = '«pw»';
ALTER USER ann WITH PASSWRD '«pw»';
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': '«key»'};
CREATE KEYSPACE shop2 WITH replication = {'class': '«key»', 'dc1': 3};
CREATE KEYSPACE shop3 WITH replication = {'class': 'SimpleStrategy', 'password': '«pw»'};
CREATE TABLE shop.a (id int PRIMARY KEY) WITH comment = 'https://u:«pw»@h/' AND compaction = {'class': '«key»'};
CREATE TABLE shop.b (id int PRIMARY KEY) WITH gc_grace_seconds = '«key»' AND nothing = '«key»';
CONSISTENCY «key»;
`,
  'docker-compose.yml': `services:
    cassandra:
        image: cassandra:5.0
        command: cassandra -Dpassword=«pw»
        environment:
            CASSANDRA_PASSWORD: «pw»
            CASSANDRA_SEEDS: «key»
            CASSANDRA_DC: «key»
            CASSANDRA_NUM_TOKENS: «key»
            MAX_HEAP_SIZE: «key»
            JVM_EXTRA_OPTS: -Djavax.net.ssl.keyStorePassword=«pw»
            GITHUB_TOKEN: «pw»
`,
  '.env': `CASSANDRA_PASSWORD=«pw»
DB_PASS=«pw»
CASSANDRA_CLUSTER_NAME=prod2
OTHER_NAME=«key»
`,
  'ansible/inventory.ini': `[cassandra]
db7 ansible_host=10.0.0.7 ansible_password=«pw» ansible_become_pass=«pw» rack=«key»
db8 ansible_host=«key» keystore_pw='«pw»'

[cassandra:vars]
cassandra_password=«pw»
vault_token=«pw»
other_name=«key»
`,
  'ansible/group_vars/cassandra.yml': `cassandra_keystore_password: «pw»
wireguard_private_key: «key»
cassandra_cluster_name: prod3
other_name: «key»
api_key: «pw»
`,
  'ansible/playbook.yml': `- hosts: cassandra
  vars: { admin_pw: «pw», seeds: «key» }
  tasks:
      - template: { src: cassandra.yaml.j2, dest: /etc/cassandra/cassandra.yaml }
      - shell: cqlsh -u cassandra -p «pw» -e "ALTER ROLE cassandra WITH PASSWORD = '«pw»'"
`,
  'ansible/templates/cassandra.yaml.j2': `cluster_name: {{ cassandra_cluster_name }}
num_tokens: 16
listen_address: {{ ansible_host }}
partitioner: «key»
client_encryption_options: { keystore_password: {{ cassandra_keystore_password }}, truststore_password: «pw» }
`,
  'k8s/cassandra.yaml': `apiVersion: v1
kind: Secret
metadata: { name: cassandra }
stringData: { password: «pw», keystore-password: «pw» }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: cassandra }
spec:
    replicas: 3
    serviceName: cassandra
    selector: { matchLabels: { app: cassandra } }
    template:
        metadata: { labels: { app: cassandra } }
        spec:
            containers:
                - name: cassandra
                  image: cassandra:5.0
                  env:
                      - { name: CASSANDRA_SEEDS, value: «key» }
                      - { name: CASSANDRA_BROADCAST_ADDRESS, value: «key» }
                      - { name: CASSANDRA_PASSWORD, value: «pw» }
                      - { name: JVM_EXTRA_OPTS, value: -Djavax.net.ssl.keyStorePassword=«pw» }
`,
  'foretell.yaml': `cassandra: «key»
longestOutage: «key»
password: «pw»
nothing: «key»
datacenters:
    dc1: { role: «key» }
repair: { interval: «key» }
network: { underlayMtu: «key» }
workloads:
    - { keyspace: shop, read: «key», write: LOCAL_QUORUM }
assertions:
    - «key» survives any 1 rack
    - shop QUORUM survives https://u:«pw»@h/
suppress:
    - { rule: «key», reason: 'https://u:«pw»@h/' }
`,
}

/** Returns the fixture files with generated secrets filled in, and the list of those secrets. */
export function plantSecrets(): { readonly files: ReadonlyMap<string, string>; readonly secrets: readonly string[] } {
  const secrets: string[] = []
  const plant = (_: string, kind: string) => {
    const hash = createHash('sha256').update(`${secrets.length}`).digest()
    const secret = kind === 'key' ? hash.toString('base64') : `Zx9${hash.toString('hex').slice(0, 10)}Q`
    secrets.push(secret)
    return secret
  }
  const files = new Map(Object.entries(templates).map(([path, text]) => [path, text.replace(/«(key|pw)»/g, plant)]))
  return { files, secrets }
}

/**
 * Finds every leak in a text, with the characters that precede it. Eight consecutive characters of a secret count as a
 * leak.
 */
export function findLeaks(text: string, secrets: readonly string[]): readonly string[] {
  const fragments = new Set<string>()
  for (const secret of secrets)
    for (let offset = 0; offset + 8 <= secret.length; offset++) fragments.add(secret.slice(offset, offset + 8))
  const leaks: string[] = []
  for (let offset = 0; offset + 8 <= text.length; offset++)
    if (fragments.has(text.slice(offset, offset + 8))) {
      leaks.push(text.slice(Math.max(0, offset - 80), offset + 12).replaceAll('\n', '⏎'))
      offset += 60
    }
  return leaks
}
