/** Whether a jvm.options is Cassandra's: Elasticsearch, Logstash and others have files of that name and form. */
import { baseName, dirName, type SourceFile } from '../../source/source-file.ts'
import { substringBefore } from '../../strings/text-ends.ts'

const otherProgramPathPattern = /(?:^|[/_.-])(?:elasticsearch|logstash|kibana|opensearch|kafka|neo4j|solr)(?:[/_.-]|$)/i
/** Lines for some Java releases only: `14-:-XX…`. */
const versionedLinePattern = /^\d+(?:-\d*)?:-/
/** Variables and properties of those programs. */
const otherProgramOptionPattern = /\bES_TMPDIR\b|\bLS_[A-Z]|-Des\.|-Dlog4j2?\.shutdownHookEnabled|jruby/

/** Written for another program: by a folder's name, or by what only that program reads. */
export function isOtherProgramJvmOptions({ path, text }: SourceFile): boolean {
  if (otherProgramPathPattern.test(dirName(path))) return true
  return text
    .split('\n')
    .some(line => versionedLinePattern.test(line) || otherProgramOptionPattern.test(substringBefore(line, '#')))
}

/** The main configuration file of another server that also reads a jvm.options from the same folder. */
export function isOtherServerConfig(path: string): boolean {
  return /^(?:elasticsearch|opensearch|logstash)\.ya?ml(?:\.j2)?$/.test(baseName(path))
}

/** Of Cassandra whatever lies beside it: by its name, its folder or a word in it. */
export function isCassandraJvmOptions({ path, text }: SourceFile): boolean {
  return /-(?:server|clients)\.options/.test(baseName(path)) || /cassandra/i.test(path) || /cassandra/i.test(text)
}
