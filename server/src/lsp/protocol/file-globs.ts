/**
 * Glob patterns for clients. No pattern decides which files are analyzed: clients list and watch every file, and
 * `shouldReadFile` selects among them, as it does for the command line.
 */

export const allFilesGlob = '**/*'

/** Folders whose files a client need not list. */
export const excludedFoldersGlob = '**/{.git,node_modules}/**'

/**
 * The names that the extension sends to the server in any case, even if the file is new or outside the workspace. The
 * server asks for the other files that it reads, and says which get a formatter (see document-registration.ts).
 */
export const documentNamePatterns: readonly string[] = [
  ...['*cassandra*', 'jvm*.options*', '*.conf', '*.conf.*', '*.cql', '*.cql.*', '*.cqlsh', '*.ddl'],
  ...['foretell.yaml', 'foretell.yml', 'docker-compose*', 'compose*.yml', 'compose*.yaml'],
]

export const documentNamesGlob = `**/{${documentNamePatterns.join(',')}}`
