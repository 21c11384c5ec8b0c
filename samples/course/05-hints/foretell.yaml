cassandra: "5.0"
workloads:
  - { keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, writesPerSecond: 3000, meanWriteSize: 400B, clients: [east] }
longestOutage: 4h
# This lesson assumes that the network is already encrypted.
rules: { security/internode-plaintext: "off", security/client-plaintext: "off" }
