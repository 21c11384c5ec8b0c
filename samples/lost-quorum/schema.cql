-- RF 3 per datacenter, because logins read roles at LOCAL_QUORUM since 4.1 (QUORUM for the superuser cassandra).
ALTER KEYSPACE system_auth WITH replication = {'class': 'NetworkTopologyStrategy', 'east': 3, 'west': 3};

-- RF 2 looks like one spare replica, but LOCAL_QUORUM needs both replicas.
CREATE KEYSPACE carts WITH replication = {'class': 'NetworkTopologyStrategy', 'east': 2, 'west': 2};

CREATE TABLE carts.orders (
  customer uuid,
  placed timestamp,
  total decimal,
  PRIMARY KEY (customer, placed)
) WITH CLUSTERING ORDER BY (placed DESC);
