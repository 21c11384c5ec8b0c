cassandra: "5.0"
workloads:
  - { keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [east, west] }
datacenters:
  west: { state: joining }
# The network of this lesson is taken to be encrypted.
rules: { security/internode-plaintext: "off", security/client-plaintext: "off" }
