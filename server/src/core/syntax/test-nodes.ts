/** Recognizes the code and the build files of tests that start a node of their own. */

/** Testcontainers in any language, and the libraries that run a node inside the test's process. */
const testNodePattern =
  /Cassandra(?:Container|CQLUnit)|EmbeddedCassandra|cassandra-unit|embedded-cassandra|testcontainers[\s\S]{0,80}cassandra/i

export const mentionsTestNode = (text: string): boolean => testNodePattern.test(text)
