cassandra: "5.0"
workloads:
  - { keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, serial: SERIAL, clients: [east] }
network:
  links:
    - { between: [east, west], roundTrip: 350ms }
# This lesson assumes that the network is already encrypted.
rules: { security/internode-plaintext: "off", security/client-plaintext: "off" }
