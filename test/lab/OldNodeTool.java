/** On Java 17 the nodetool of 3.11 logs an error at its start, and needs a configuration to go on from there. */
public class OldNodeTool {
    public static void main(String[] words) {
        org.apache.cassandra.config.DatabaseDescriptor.clientInitialization();
        org.apache.cassandra.tools.NodeTool.main(words);
    }
}
