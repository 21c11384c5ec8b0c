/** How to make a migration tool accept a script that was edited after it had run. */

export const describeChecksumUpdate = (tool: string | undefined): string =>
  tool === 'Flyway'
    ? 'run `flyway repair` on each cluster before its next migration'
    : 'update its checksum on each cluster, if your migration tool stores one'
