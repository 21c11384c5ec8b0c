/**
 * `npm run conformance -- heap FOLDER` records heap.json. FOLDER has one unpacked Cassandra release for each version,
 * such as `4.1.7/conf` and `4.1.7/bin`. JAVA_HOME must be a Java 11, which has both CMS and G1, and the
 * machine needs more than 20 GiB of memory.
 *
 * The real scripts build the command line, with a `free` that reports the wanted memory. Java then gets the flags for
 * the heap and the collector, without the others, which need Cassandra's jars or another Java version.
 */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { editConf, type HeapSettings, heapSettings } from './heap-settings.ts'

const java = `${process.env.JAVA_HOME}/bin/java`
const script = `free() { echo "Mem: $MEMORY"; }
jvmoptions_variant=-server
. "$RELEASE/bin/cassandra.in.sh"
. "$CASSANDRA_CONF/cassandra-env.sh"
echo $JVM_OPTS`

/** Returns the heap size in MiB, or which program exits. */
function start(release: string, settings: HeapSettings): number | string {
  const folder = mkdtempSync(join(tmpdir(), 'foretell-heap-'))
  const names = readdirSync(`${release}/conf`).filter(name => /\.options$|env\.sh$/.test(name))
  const files = Object.fromEntries(names.map(name => [name, readFileSync(`${release}/conf/${name}`, 'utf8')]))
  for (const [name, text] of Object.entries(editConf(files, settings))) writeFileSync(join(folder, name), text)
  const { PATH, JAVA_HOME } = process.env
  const paths = { PATH, JAVA_HOME, JAVA: java, RELEASE: release, CASSANDRA_HOME: folder, CASSANDRA_CONF: folder }
  const env = { ...paths, MEMORY: String((settings.memoryGiB ?? 32) * 1024), ...settings.environment }
  const shell = spawnSync('sh', ['-c', script], { env, encoding: 'utf8' })
  rmSync(folder, { recursive: true })
  if (shell.status !== 0) return 'script exits'
  const flags = shell.stdout.split(/\s/).filter(flag => /^-Xm[sxn]|MaxHeapSize|Use(?!ParNew)\w+GC$/.test(flag))
  const jvm = spawnSync(java, [...flags, '-XX:+PrintFlagsFinal', '-version'], { encoding: 'utf8' })
  return jvm.status === 0 ? Number(/ MaxHeapSize += (\d+)/.exec(jvm.stdout)![1]) / 2 ** 20 : 'Java exits'
}

const releases = resolve(process.argv[2]!)
const results = readdirSync(releases).map(version => [
  version,
  Object.fromEntries(
    Object.entries(heapSettings).map(([name, settings]) => [name, start(join(releases, version), settings)]),
  ),
])
writeFileSync(join(import.meta.dirname, 'heap.json'), `${JSON.stringify(Object.fromEntries(results), undefined, 2)}\n`)
