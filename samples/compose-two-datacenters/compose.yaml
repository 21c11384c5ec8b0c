# A test cluster on one machine: two datacenters with three nodes each.
x-cassandra: &cassandra
  image: cassandra:5.0
  networks: [ring]

x-environment: &environment
  CASSANDRA_CLUSTER_NAME: shop
  CASSANDRA_ENDPOINT_SNITCH: GossipingPropertyFileSnitch
  CASSANDRA_SEEDS: ams1,ams2
  MAX_HEAP_SIZE: 1G
  HEAP_NEWSIZE: 200M

services:
  ams1:
    <<: *cassandra
    environment: { <<: *environment, CASSANDRA_DC: amsterdam, CASSANDRA_RACK: r1 }
  ams2:
    <<: *cassandra
    environment: { <<: *environment, CASSANDRA_DC: amsterdam, CASSANDRA_RACK: r2 }
  ams3:
    <<: *cassandra
    environment: { <<: *environment, CASSANDRA_DC: amsterdam, CASSANDRA_RACK: r3 }
  fra1:
    <<: *cassandra
    environment: { <<: *environment, CASSANDRA_DC: frankfurt, CASSANDRA_RACK: r1 }
  fra2:
    <<: *cassandra
    environment: { <<: *environment, CASSANDRA_DC: frankfurt, CASSANDRA_RACK: r2 }
  fra3:
    <<: *cassandra
    environment: { <<: *environment, CASSANDRA_DC: frankfurt, CASSANDRA_RACK: r3 }

  schema:
    image: cassandra:5.0
    networks: [ring]
    depends_on: [ams1]
    command: >
      cqlsh ams1 -e "CREATE KEYSPACE IF NOT EXISTS orders WITH replication =
      {'class': 'NetworkTopologyStrategy', 'amsterdam': 3, 'frankfurt': 3};"

networks:
  ring:
