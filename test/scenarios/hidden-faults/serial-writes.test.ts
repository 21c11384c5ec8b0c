/** Cassandra rejects every write whose ordinary consistency level is a serial one. */
import { expect, test } from 'vitest'
import { getNodeResult, hostFolders, listFindings, run } from './workspaces.ts'

const cluster = { ...hostFolders, 'tables.cql': 'CREATE TABLE mail.boxes (id int PRIMARY KEY, owner text);' }
const [write, read] = ['UPDATE boxes SET owner = null WHERE id = 1 IF EXISTS', 'SELECT owner FROM boxes WHERE id = 1']

type Program = (query: string, isSerialSetting?: boolean) => string

const programs: Record<string, Program> = {
  'app/Boxes.java': (query, isSerialSetting) => `import com.datastax.oss.driver.api.core.*;
class Boxes {
  CqlSession session = CqlSession.builder().addContactPoint(new InetSocketAddress("10.7.0.1", 9042))
    .withLocalDatacenter("turku").withKeyspace("mail").build();
  void send() {
    SimpleStatement statement = SimpleStatement.newInstance("${query}")
      .set${isSerialSetting ? 'Serial' : ''}ConsistencyLevel(DefaultConsistencyLevel.LOCAL_SERIAL);
    session.execute(statement);
  }
}`,
  'app/boxes.js': (query, isSerialSetting) => `const cassandra = require('cassandra-driver')
const client = new cassandra.Client({ contactPoints: ['10.7.0.1'], localDataCenter: 'turku', keyspace: 'mail' })
const options = { prepare: true, ${isSerialSetting ? 'serialConsistency' : 'consistency'}: cassandra.types.consistencies.serial }
client.execute('${read}', [], options)
client.execute('${query}', [], options)`,
  'app/boxes.go': (query, isSerialSetting) => `package main
import "github.com/gocql/gocql"
func main() {
  cluster := gocql.NewCluster("10.7.0.1")
  cluster.Keyspace = "mail"
  session, _ := cluster.CreateSession()
  session.Query("${query}").${isSerialSetting ? 'SerialConsistency' : 'Consistency'}(gocql.Serial).Exec()
}`,
  'app/boxes.py': (query, isSerialSetting) => `from cassandra.cluster import Cluster, ConsistencyLevel
session = Cluster(["10.7.0.1"]).connect("mail")
prepared = session.prepare("${query}")
prepared.${isSerialSetting ? 'serial_' : ''}consistency_level = ConsistencyLevel.LOCAL_SERIAL
session.execute(prepared)`,
}

test.each(Object.entries(programs))('%s', async (path, program) => {
  const refused = 'warning consistency/level-refused'
  const wrong = { ...cluster, [path]: program(write) }
  expect(listFindings(wrong)).toContain(refused)
  expect(getNodeResult(wrong)).not.toBe('ok')
  expect(await run('resilience', wrong)).not.toContain('<LEVEL>')

  expect(listFindings({ ...cluster, [path]: program(read) })).not.toContain(refused)
  expect(listFindings({ ...cluster, [path]: program(write, true) })).not.toContain(refused)
})

test('a script for cqlsh', () => {
  const countRejections = (text: string): number =>
    listFindings({ ...cluster, 'fix.cql': `USE mail;\n${text}` }).filter(finding => /rejected/.test(finding)).length

  expect(countRejections(`CONSISTENCY SERIAL;\n${write};`)).toBe(1)
  expect(countRejections(`consistency local_serial\nBEGIN BATCH ${write}; APPLY BATCH;`)).toBe(1)
  expect(countRejections(`CONSISTENCY SERIAL;\n${read};\nTRUNCATE boxes;\nCONSISTENCY QUORUM;\n${write};`)).toBe(0)
  expect(countRejections(`SERIAL CONSISTENCY SERIAL;\n${write};`)).toBe(0)
})
