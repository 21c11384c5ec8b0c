CREATE KEYSPACE IF NOT EXISTS booking
WITH replication = {'class': 'NetworkTopologyStrategy', 'paris': 3, 'lyon': 2};
