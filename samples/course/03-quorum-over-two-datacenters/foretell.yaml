cassandra: "5.0"
workloads:
  - { keyspace: shop, read: QUORUM, write: QUORUM, clients: [east] }
# This lesson assumes that the network is already encrypted.
rules: { security/internode-plaintext: "off", security/client-plaintext: "off" }
