/**
 * The glob of files that may matter, for clients that look for files themselves; wider than the names that readers
 * want, which decide in the end.
 */

export const configFilesGlob =
  '**/{*cassandra*,jvm*.options*,*.conf,*.conf.*,*.cql,*.cql.*,*.cqlsh,*.ddl,foretell.yaml,foretell.yml,docker-compose*,*.sh,*ockerfile*,*ontainerfile*,compose*.yml,compose*.yaml}'

/** Files that matter only if they hold a schema. */
export const schemaCandidatesGlob = '**/*.{sql,txt,py,java,kt,kts,scala,sc,go,cs,js,mjs,cjs,jsx,ts,mts,cts,tsx}'

/** Folders whose files a client need not offer. */
export const excludedFoldersGlob = '**/{.git,node_modules}/**'
