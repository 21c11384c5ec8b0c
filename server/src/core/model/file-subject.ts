/** What a rule about one file is shown: the parsed file and what is known of the tools that will read it. */
import type { Release } from '../catalog/release.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import type { DeclaredFile } from './project-config/declared.ts'

export interface FileSubject {
  readonly parsed: ParsedFile
  readonly release: Release
  /** `1.0.20210914` …; undefined when not declared: the old tools are assumed. */
  readonly wireguardTools: string | undefined
  /** The file belongs to a Cassandra node; undefined when that is unknown (isolated). */
  readonly isCassandraNodes: boolean | undefined
  /** MTU of the network below tunnels, as foretell.yaml declares it. */
  readonly underlayMtu?: number | undefined
  /** Of a foretell.yaml: the files that it names and no host could read, each with the reason. */
  readonly unread?: readonly UnreadFile[] | undefined
}

export interface UnreadFile extends DeclaredFile {
  readonly why: string
}
