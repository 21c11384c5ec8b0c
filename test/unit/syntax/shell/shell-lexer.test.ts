/** Tests the shell lexer and the command parser. The expected word boundaries are those of Bash. */
import { expect, test } from 'vitest'
import { mapWholeFile } from '../../../../server/src/core/source/mapped-text.ts'
import { parseEnvironmentScript } from '../../../../server/src/core/syntax/jvm/environment-script.ts'
import { parseShellCommands } from '../../../../server/src/core/syntax/shell/shell-commands.ts'

const parseCommands = (text: string) => parseShellCommands(mapWholeFile({ path: 'script.sh', text }))
const parseWords = (text: string) => parseCommands(text).map(({ words }) => words.map(word => word.text))

test.each([
  [`a'b c'"d e"\\ f g`, ['ab cd e f', 'g']],
  ['"\\$a \\" \\\\ \\n" b', ['$a " \\ \\n', 'b']],
  ['a\\\nb "c\\\nd" \\\n e', ['ab', 'cd', 'e']],
  ['a#b #c', ['a#b']],
  ['a 2>&1 b', ['a', 'b']],
  ['"$(echo "a b")" c', ['$(echo "a b")', 'c']],
  [`"$(echo ')')" b`, [`$(echo ')')`, 'b']],
  [`"$(echo "it's")" b`, [`$(echo "it's")`, 'b']],
  ['"$(echo "$(echo ")")")" b', ['$(echo "$(echo ")")")', 'b']],
  [`"$(echo a # it's\n)" b`, [`$(echo a # it's\n)`, 'b']],
  ['`echo a` b', ['$(…)', 'b']],
])('splits %j into words', (source, words) => {
  expect(parseWords(`run ${source}\nnext`)).toEqual([['run', ...words], ['next']])
})

test('assigns here-documents to the commands of their line', () => {
  const commands = parseCommands("cat <<A | cqlsh <<-'B'\n\\$one\nA\n\t\\$two\n\tB\nnext")
  expect(commands.map(({ input }) => input?.text)).toEqual(['$one\n', '\\$two\n', undefined])
  expect(commands[1]?.pipedFrom).toBe(commands[0])
})

test('continues a pipeline on the next line', () => {
  const [first, second] = parseCommands('echo a |\n  cqlsh')
  expect(second?.pipedFrom).toBe(first)
})

test('does not read an ERB tag in cassandra-env.sh as a redirection', () => {
  const { assignments } = parseEnvironmentScript({ path: 'cassandra-env.sh', text: 'MAX_HEAP_SIZE=<%= @heap %>\nA=1' })
  expect(assignments.map(({ name, placeholder }) => [name, placeholder])).toEqual([
    ['MAX_HEAP_SIZE', true],
    ['A', false],
  ])
})
