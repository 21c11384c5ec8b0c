# Clients use datacenter us-east and fail over to us-west when us-east is down.
cassandra: "5.0"
workloads:
  - { keyspace: orders, read: TWO, write: TWO, clients: [us-east], failover: [us-west] }
  - { keyspace: sessions, read: TWO, write: TWO, clients: [us-east], failover: [us-west] }
assertions:
  - orders survives any 1 datacenter
