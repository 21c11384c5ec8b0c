cluster_name: lesson13
num_tokens: 16
allocate_tokens_for_local_replication_factor: 3
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
listen_address: 10.113.1.2
rpc_address: 10.113.1.2
endpoint_snitch: GossipingPropertyFileSnitch
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.113.1.1,10.113.1.2"
commitlog_sync: periodic
commitlog_sync_period: 10s
disk_failure_policy: stop
authenticator: PasswordAuthenticator
authorizer: CassandraAuthorizer
phi_convict_threshold: 12
storage_compatibility_mode: NONE
