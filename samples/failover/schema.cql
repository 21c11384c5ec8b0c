-- RF 2 in us-west is enough for consistency level TWO after a failover.
CREATE KEYSPACE orders WITH replication = {'class': 'NetworkTopologyStrategy', 'us-east': 3, 'us-west': 2};

-- RF 1 in us-west is not enough for TWO. This failover was never tested.
CREATE KEYSPACE sessions WITH replication = {'class': 'NetworkTopologyStrategy', 'us-east': 3, 'us-west': 1};

-- Every request needs its role, also after a failover.
ALTER KEYSPACE system_auth WITH replication = {'class': 'NetworkTopologyStrategy', 'us-east': 3, 'us-west': 2};
