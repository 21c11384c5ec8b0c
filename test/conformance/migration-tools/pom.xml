<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>foretell</groupId>
  <artifactId>migration-tools</artifactId>
  <version>1</version>
  <dependencies>
    <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-database-cassandra</artifactId><version>11.14.1</version></dependency>
    <dependency><groupId>com.ing.data</groupId><artifactId>cassandra-jdbc-wrapper</artifactId><version>4.16.1</version></dependency>
    <dependency>
      <groupId>org.cognitor.cassandra</groupId><artifactId>cassandra-migration</artifactId><version>2.6.1_v4</version>
      <!-- The JDBC wrapper brings the same driver under its newer name. -->
      <exclusions><exclusion><groupId>com.datastax.oss</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>
</project>
