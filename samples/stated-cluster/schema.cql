CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'london': 3, 'dublin': 3};

CREATE TABLE shop.orders (id uuid PRIMARY KEY, total decimal);
