import com.datastax.oss.driver.api.core.CqlSession;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.cognitor.cassandra.migration.Database;
import org.cognitor.cassandra.migration.MigrationRepository;
import org.cognitor.cassandra.migration.MigrationTask;
import org.cognitor.cassandra.migration.collector.FailOnDuplicatesCollector;
import org.cognitor.cassandra.migration.collector.IgnoreDuplicatesCollector;
import org.cognitor.cassandra.migration.keyspace.Keyspace;
import org.flywaydb.core.Flyway;

/**
 * Reads one project folder from each line, migrates it with the tool that it configures, and prints "> ok" or "> " and
 * the error. The arguments are the address and port of a node. The working directory is on the class path.
 */
public class RunTools {
  public static void main(String[] args) throws Exception {
    var node = new InetSocketAddress(args[0], Integer.parseInt(args[1]));
    var input = new BufferedReader(new InputStreamReader(System.in));
    for (String folder; (folder = input.readLine()) != null; ) {
      try {
        if (Files.exists(Path.of(folder, "flyway.conf"))) runFlyway(folder);
        else runCognitor(folder, node);
        System.out.println("> ok");
      } catch (Exception error) {
        System.out.println("> " + error.toString().replaceAll("\\s+", " "));
      }
    }
    System.exit(0);
  }

  static Properties load(Path path) throws Exception {
    var properties = new Properties();
    try (var reader = Files.newBufferedReader(path)) {
      properties.load(reader);
    }
    return properties;
  }

  static void runFlyway(String folder) throws Exception {
    var settings = load(Path.of(folder, "flyway.conf"));
    settings.setProperty("flyway.locations", settings.getProperty("flyway.locations").replace(":", ":" + folder + "/"));
    Flyway.configure().configuration(settings).load().migrate();
  }

  /** Passes the settings to the library as its starter for Spring Boot does. */
  static void runCognitor(String folder, InetSocketAddress node) throws Exception {
    var settings = load(Path.of(folder, "src/main/resources/application.properties"));
    var collector = "IGNORE_DUPLICATES".equals(settings.getProperty("cassandra.migration.strategy"))
        ? new IgnoreDuplicatesCollector()
        : new FailOnDuplicatesCollector();
    var scripts = new MigrationRepository(folder + "/src/main/resources/cassandra/migration", collector);
    var keyspace = new Keyspace(settings.getProperty("cassandra.migration.keyspace-name"));
    try (var session = CqlSession.builder().addContactPoint(node).withLocalDatacenter("dc1").build()) {
      new MigrationTask(new Database(session, keyspace), scripts).migrate();
    }
  }
}
