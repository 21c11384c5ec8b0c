# The names of the scripts in keyspaces/ say which cluster gets them.
clusters:
  billing:
    workloads:
      - { keyspace: app, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [amsterdam, frankfurt] }
    assertions:
      - app survives any 1 rack
  search:
    workloads:
      - { keyspace: app, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [amsterdam] }
