ALTER KEYSPACE system_auth WITH replication = {'class': 'NetworkTopologyStrategy', 'east': 3};

CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'east': 3};

CREATE TABLE shop.prices (
  sku text,
  region text,
  day date,
  price decimal,
  PRIMARY KEY ((sku, region), day)
);
