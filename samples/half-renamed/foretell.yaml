# An upgrade from 4.0 to 4.1 is in progress, starting with node db3.
cassandra: "4.0"
upgradeTo: "4.1"
