CREATE KEYSPACE app WITH replication =
  {'class': 'NetworkTopologyStrategy', 'amsterdam': 2, 'frankfurt': 2};
ALTER KEYSPACE system_auth WITH replication =
  {'class': 'NetworkTopologyStrategy', 'amsterdam': 3, 'frankfurt': 3};
