<?xml version="1.0" encoding="UTF-8"?>
<!-- Names one release of Cassandra, so that Maven fetches its jars for the placement bench and the lab: -Dcassandra=5.0.9 -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>foretell</groupId>
  <artifactId>cassandra-jars</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <properties>
    <cassandra>5.0.9</cassandra>
  </properties>
  <dependencies>
    <dependency>
      <groupId>org.apache.cassandra</groupId>
      <artifactId>cassandra-all</artifactId>
      <version>${cassandra}</version>
    </dependency>
  </dependencies>
  <profiles>
    <!-- 3.11 does not start without it, and does not name it. -->
    <profile>
      <id>thrift</id>
      <dependencies>
        <dependency>
          <groupId>org.apache.cassandra</groupId>
          <artifactId>cassandra-thrift</artifactId>
          <version>${cassandra}</version>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
