cassandra: "5.0"
workloads:
  - { keyspace: shop, read: TWO, write: TWO, strong: true, clients: [east], failover: [west] }
# The network of this lesson is taken to be encrypted.
rules: { security/internode-plaintext: "off", security/client-plaintext: "off" }
