cassandra: "5.0"
workloads:
  - { keyspace: bookings, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [lisbon] }
