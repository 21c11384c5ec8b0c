cluster_name: tickets
num_tokens: 16
allocate_tokens_for_local_replication_factor: 3
partitioner: org.apache.cassandra.dht.Murmur3Partitioner

listen_address: 10.30.2.13
rpc_address: 10.30.2.13
endpoint_snitch: GossipingPropertyFileSnitch
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.30.1.11,10.30.1.12"

commitlog_sync: periodic
commitlog_sync_period: 10s
disk_failure_policy: stop
commit_failure_policy: stop
authenticator: PasswordAuthenticator
authorizer: CassandraAuthorizer
auto_bootstrap: false
