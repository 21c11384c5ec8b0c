/**
 * Detects whether a jvm.options file belongs to Cassandra. Elasticsearch, Logstash and other programs have files with
 * the same name and format.
 */
import { baseName, dirName, type SourceFile } from '../../source/source-file.ts'
import { substringBefore } from '../../strings/trim.ts'

const otherProgramPathPattern = /(?:^|[/_.-])(?:elasticsearch|logstash|kibana|opensearch|kafka|neo4j|solr)(?:[/_.-]|$)/i
/** Matches lines that apply only to some Java versions, such as `14-:-XX…`. */
const versionedLinePattern = /^\d+(?:-\d*)?:-/
/** Matches variables and properties that are specific to those programs. */
const otherProgramOptionPattern = /\bES_TMPDIR\b|\bLS_[A-Z]|-Des\.|-Dlog4j2?\.shutdownHookEnabled|jruby/

/**
 * Returns whether a file belongs to another program, based on a directory name or on content that only that program
 * reads.
 */
export function isOtherProgramJvmOptions({ path, text }: SourceFile): boolean {
  if (otherProgramPathPattern.test(dirName(path))) return true
  return text
    .split('\n')
    .some(line => versionedLinePattern.test(line) || otherProgramOptionPattern.test(substringBefore(line, '#')))
}

/**
 * Returns whether a path is the main configuration file of another server that also reads a jvm.options from the same
 * directory.
 */
export function isOtherJvmServerConfig(path: string): boolean {
  return /^(?:elasticsearch|opensearch|logstash)\.ya?ml(?:\.j2)?$/.test(baseName(path))
}

/**
 * Returns whether a file's name, directory or text shows that it belongs to Cassandra, regardless of the files next to
 * it.
 */
export function isCassandraJvmOptions({ path, text }: SourceFile): boolean {
  return /-(?:server|clients)\.options/.test(baseName(path)) || /cassandra/i.test(path) || /cassandra/i.test(text)
}
