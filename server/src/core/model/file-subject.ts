/** What a rule about one file is shown: the parsed file and what is known of the tools that will read it. */
import type { CassandraVersion } from '../catalog/release.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import type { ReferencedFile } from './project-config/declared.ts'

export interface FileSubject {
  readonly parsed: ParsedFile
  readonly version: CassandraVersion
  /** `1.0.20210914` …; undefined when not declared: the old tools are assumed. */
  readonly wireguardTools: string | undefined
  /** The file belongs to a Cassandra node; undefined when that is unknown (isolated). */
  readonly belongsToNode: boolean | undefined
  /** MTU of the network below tunnels, as foretell.yaml declares it. */
  readonly underlayMtu?: number | undefined
  /** Of a foretell.yaml: the files that it names and no host could read, each with the reason. */
  readonly unreadableFiles?: readonly UnreadableFile[] | undefined
}

export interface UnreadableFile extends ReferencedFile {
  readonly reason: string
}
