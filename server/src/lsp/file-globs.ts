/**
 * Glob patterns for clients that search for files themselves. They match more names than the parsers accept, and the
 * parsers make the final decision.
 */

export const configFilesGlob =
  '**/{*cassandra*,jvm*.options*,*.conf,*.conf.*,*.cql,*.cql.*,*.cqlsh,*.ddl,foretell.yaml,foretell.yml,docker-compose*,*.sh,*ockerfile*,*ontainerfile*,compose*.yml,compose*.yaml}'

/** Files that are relevant only if they contain a schema. */
export const schemaCandidatesGlob = '**/*.{sql,txt,py,java,kt,kts,scala,sc,go,cs,js,mjs,cjs,jsx,ts,mts,cts,tsx}'

/** Folders whose files a client need not list. */
export const excludedFoldersGlob = '**/{.git,node_modules}/**'
