/** Random edits that imitate typing mistakes in a YAML file. */
import fc from 'fast-check'

const insertions = [
  ...['\t', ' ', '  ', '\n', '\n\t', '\n  \t', '\r\n', '"', "'", ':', ': ', '- ', ',', ' #', '\t#'],
  ...['[', ']', '{', '}', '*', '&', '!', '|', '>', '@', '`', '%', '?', '\\', '\n---\n'],
]

/** Inserts text, deletes a character, or removes the indentation of a line. Edits are often at the ends of a line. */
export function mutateYaml(text: string): fc.Arbitrary<string> {
  const boundaries = [...text.matchAll(/^|$|(?<=:|^ +-?)/gm)].map(({ index }) => index)
  const offsets = fc.noBias(fc.oneof(fc.nat(text.length - 1), fc.constantFrom(...boundaries)))
  const edits = fc.noBias(
    fc.oneof(
      { weight: 6, arbitrary: fc.constantFrom(...insertions).map(insertion => (rest: string) => insertion + rest) },
      { weight: 2, arbitrary: fc.constant((rest: string) => rest.slice(1)) },
      { weight: 1, arbitrary: fc.constant((rest: string) => rest.replace(/\n +/, '\n')) },
    ),
  )
  return fc.tuple(offsets, edits).map(([offset, edit]) => text.slice(0, offset) + edit(text.slice(offset)))
}

/** A document with every construct that deployment files commonly use. */
export const variedYaml = `# Shared values
x-common: &common
  image: "cassandra:5.0"
  labels: { tier: db, "team": 'data' }

services:
  db1:
    <<: *common
    # The first seed
    environment:
      - CASSANDRA_SEEDS=db1,db2
      - "NOTE=two
        lines"
    command: [
      cassandra, -f,
      "-R"
    ]
    script: |
      echo one
      echo two

    ports:
    - target: 9042
      published: 9042 # CQL
    summary: >-
      folded
      text
    empty:
  db2: *common
`
