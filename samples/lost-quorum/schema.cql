-- Logins read system_auth at LOCAL_QUORUM (QUORUM for the role cassandra), so each datacenter has three replicas.
ALTER KEYSPACE system_auth WITH replication = {'class': 'NetworkTopologyStrategy', 'east': 3, 'west': 3};

-- RF 2 looks as if it had a spare replica, but a quorum of two replicas needs both.
CREATE KEYSPACE carts WITH replication = {'class': 'NetworkTopologyStrategy', 'east': 2, 'west': 2};

CREATE TABLE carts.orders (
  customer uuid,
  placed timestamp,
  total decimal,
  PRIMARY KEY (customer, placed)
) WITH CLUSTERING ORDER BY (placed DESC);
