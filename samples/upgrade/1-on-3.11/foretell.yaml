# All nodes run 3.11 on Java 8. Nodes on 5.0 cannot communicate with 3.x, so the first upgrade is to 4.1.
cassandra: "3.11"
upgradeTo: "4.1"
java: 8
