import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.loadbalancing.NodeDistance;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.*;

/**
 * Keeps one session of the Java driver for each folder with an application.conf. It sets no driver option in code.
 * Each line of standard input names a folder and statements as JSON, and gets one line of JSON with their results.
 * Without statements, it closes the session.
 */
public class DriverClients {
  public static class Request {
    public String folder;
    public List<String> statements;
  }

  public static void main(String[] args) throws Exception {
    var mapper = new ObjectMapper();
    var sessions = new HashMap<String, CqlSession>();
    for (var input = new Scanner(System.in); input.hasNextLine(); ) {
      var request = mapper.readValue(input.nextLine(), Request.class);
      if (!sessions.containsKey(request.folder)) {
        var classPath = new URL[] {Path.of(request.folder).toUri().toURL()};
        var classes = new URLClassLoader(classPath, CqlSession.class.getClassLoader());
        sessions.put(request.folder, CqlSession.builder().withClassLoader(classes).build());
      }
      var session = sessions.get(request.folder);
      var results = new ArrayList<String>();
      var errors = new HashMap<String, String>();
      if (request.statements == null) sessions.remove(request.folder).close();
      else for (var statement : request.statements) results.add(execute(session, statement, errors));
      var remoteNodes = new ArrayList<String>();
      for (var node : session.getMetadata().getNodes().values())
        if (node.getDistance() == NodeDistance.REMOTE)
          remoteNodes.add(node.getBroadcastRpcAddress().orElseThrow().getAddress().getHostAddress());
      System.out.println(mapper.writeValueAsString(Map.of("results", results, "errors", errors, "remoteNodes", remoteNodes)));
    }
    System.exit(0);
  }

  private static String execute(CqlSession session, String statement, Map<String, String> errors) {
    try {
      session.execute(statement);
      return "ok";
    } catch (DriverException error) {
      var trace = new StringWriter();
      error.printStackTrace(new PrintWriter(trace));
      errors.putIfAbsent(error.getClass().getSimpleName(), trace.toString());
      return error.getClass().getSimpleName();
    }
  }
}
