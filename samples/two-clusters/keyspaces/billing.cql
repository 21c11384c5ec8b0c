CREATE KEYSPACE app WITH replication =
  {'class': 'NetworkTopologyStrategy', 'amsterdam': 3, 'frankfurt': 3};
ALTER KEYSPACE system_auth WITH replication =
  {'class': 'NetworkTopologyStrategy', 'amsterdam': 3, 'frankfurt': 3};
