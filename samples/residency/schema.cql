CREATE KEYSPACE customers WITH replication = {'class': 'NetworkTopologyStrategy', 'paris': 3, 'milan': 3};
CREATE TABLE customers.profiles (id uuid PRIMARY KEY, name text, email text);

CREATE KEYSPACE catalog WITH replication = {'class': 'NetworkTopologyStrategy', 'paris': 3, 'milan': 3, 'virginia': 3};
CREATE TABLE catalog.products (sku text PRIMARY KEY, title text);

ALTER KEYSPACE system_auth WITH replication = {'class': 'NetworkTopologyStrategy', 'paris': 3, 'milan': 3, 'virginia': 3};
