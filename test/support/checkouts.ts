/** Inputs for the tests of paths and line ends, which also run under Wine. */

/** Any edit of this pod loses its data, because it has no volume. */
export const statefulSetWithHook = `apiVersion: apps/v1
kind: StatefulSet
metadata: { name: fleet }
spec:
  serviceName: fleet
  replicas: 3
  template:
    spec:
      containers:
        - name: cassandra
          image: cassandra:5.0
          env:
            - { name: CASSANDRA_SEEDS, value: fleet-0.fleet }
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - -c
                  - |
                    nodetool drain
                    sleep 5
`

/** The wrong column shows only if the schema is read along with the code. */
export const serviceWithWrongColumn = {
  'db/schema.cql': `CREATE KEYSPACE fleet WITH replication = {'class': 'NetworkTopologyStrategy', 'oslo': 3};
CREATE TABLE fleet.trips (id int PRIMARY KEY, driver text);
`,
  'service/trips.py': `from cassandra.cluster import Cluster
Cluster().connect("fleet").execute("SELECT drivr FROM trips WHERE id = 7")
`,
}
