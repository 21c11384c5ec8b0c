ALTER KEYSPACE system_auth WITH replication = {'class': 'NetworkTopologyStrategy', 'lisbon': 3, 'porto': 3};
ALTER KEYSPACE bookings WITH replication = {'class': 'NetworkTopologyStrategy', 'lisbon': 3, 'porto': 3};
