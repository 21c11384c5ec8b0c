-- Two replicas in us-west are enough for requests there at consistency level TWO.
CREATE KEYSPACE orders WITH replication = {'class': 'NetworkTopologyStrategy', 'us-east': 3, 'us-west': 2};

-- One replica is not enough, and this failover was never tested.
CREATE KEYSPACE sessions WITH replication = {'class': 'NetworkTopologyStrategy', 'us-east': 3, 'us-west': 1};
