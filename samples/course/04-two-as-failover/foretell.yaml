cassandra: "5.0"
workloads:
  - { keyspace: shop, read: TWO, write: TWO, strong: true, clients: [east], failover: [west] }
# This lesson assumes that the network is already encrypted.
rules: { security/internode-plaintext: "off", security/client-plaintext: "off" }
