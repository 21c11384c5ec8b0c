# All nodes run 5.0, and no rollback to 4.1 is planned.
cassandra: "5.0"
upgradeTo: "6.0"
java: 17
