ALTER KEYSPACE system_auth WITH replication = {'class': 'NetworkTopologyStrategy', 'lisbon': 3};
CREATE KEYSPACE bookings WITH replication = {'class': 'NetworkTopologyStrategy', 'lisbon': 3};
