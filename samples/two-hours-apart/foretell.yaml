# Two datacenters with an 80 ms round trip. Clients use virginia, and ireland is down for two hours.
cassandra: "5.0"
network:
  links:
    - { between: [virginia, ireland], roundTrip: 80ms, rate: 1Gbit/s }
workloads:
  - keyspace: shop
    read: LOCAL_QUORUM
    write: LOCAL_QUORUM
    clients: [virginia]
    writesPerSecond: 5000
    meanWriteSize: 400B
