cluster_name: orders
num_tokens: 16
allocate_tokens_for_local_replication_factor: 3
partitioner: org.apache.cassandra.dht.Murmur3Partitioner

listen_address: 10.40.2.16
rpc_address: 10.40.2.16
endpoint_snitch: GossipingPropertyFileSnitch
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.40.1.11,10.40.1.12,10.40.2.11,10.40.2.12"

commitlog_sync: periodic
commitlog_sync_period: 10s
data_file_directories:
  - /var/lib/cassandra/data
commitlog_directory: /var/lib/cassandra/commitlog
saved_caches_directory: /var/lib/cassandra/saved_caches
hints_directory: /var/lib/cassandra/hints

disk_failure_policy: stop
commit_failure_policy: stop
hinted_handoff_enabled: true
max_hint_window: 3h
authenticator: PasswordAuthenticator
authorizer: CassandraAuthorizer
role_manager: CassandraRoleManager
phi_convict_threshold: 12
server_encryption_options:
  internode_encryption: all
  keystore: conf/internode.keystore
  keystore_password: ${KEYSTORE_PASSWORD}   # substituted at deployment
  truststore: conf/internode.truststore
  truststore_password: ${TRUSTSTORE_PASSWORD}
