spring:
  cassandra:
    contact-points: 10.30.1.11, 10.30.1.12, 10.30.2.11
    local-datacenter: us-east
    keyspace-name: sessions
    request:
      consistency: two
    username: sessions
    password: ${CASSANDRA_PASSWORD}
    # Spring Boot has no properties for failover.
    config: classpath:driver.conf
