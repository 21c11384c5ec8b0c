/** Messages for YAML syntax errors. */
import { describeLimit } from '../../source/limits.ts'
import type { SimpleYamlProblemKind, YamlErrorDetail } from '../../syntax/yaml/yaml-problem.ts'

/** The reason is plain text that follows "because". */
export type SyntaxProblemText = readonly [reason: string, help: string]

const checkIndentation = 'Check the indentation'
const quoteValue = 'Quote the value'

const simpleMessages: Readonly<Record<SimpleYamlProblemKind, SyntaxProblemText>> = {
  'tab-as-blank': ['a tab is not allowed here', 'Use spaces'],
  'byte-not-utf8': ['this byte is not valid UTF-8', 'Save the file as UTF-8, which YAML requires even in a comment'],
  'unknown-directive': ['YAML 1.1 does not have this directive', 'Remove the directive'],
  'brackets-too-deep': ['brackets are nested too deeply', 'Close or remove the extra brackets'],
  'misplaced-list-entry': ['a list entry is not allowed here', 'Start the list on its own line, or quote the value'],
  'misplaced-key': ['a key is not allowed here', 'Put the key on its own line, or quote the value'],
  'second-colon': ['this line has a second colon', 'Quote the value, as in `key: "a: b"`'],
  'character-in-name': [
    'this character is not allowed in the name of an anchor or alias',
    'Correct the name, or quote the value',
  ],
  'unreadable-tag': ['this tag is malformed', 'Correct the tag, or quote a value that starts with `!`'],
  'key-without-colon': ['this key needs a colon followed by a space', 'Write the line as `key: value`'],
  'block-text-indented-by-zero': ['the indentation number after "|" or ">" cannot be 0', 'Remove the number'],
  'block-text-header': [
    'unexpected text follows the "|" or ">" that starts a block scalar',
    'Move the text to the next line, or quote the value',
  ],
  'quote-not-closed': ['this quote is never closed', 'Add the closing quote'],
  'quote-open-at-document-end': ['this quote is not closed before the end of the document', 'Add the closing quote'],
  'bad-indentation': ['this line is not indented like the other keys or list entries of its block', checkIndentation],
  'unexpected-text': [
    'this text is not allowed here',
    'Check the indentation, and quote a value with special characters',
  ],
  'duplicate-key': ['this key occurs twice in the same mapping', 'Remove or rename one of the two'],
  'unquoted-template': ['a value that starts with "{{" needs quotes', 'Put quotes around the whole value'],
  'value-expected': ['a value is expected here', 'Add the value, or quote one that starts with a special character'],
  'tag-on-collection': ['this tag is not allowed on a list or mapping', 'Remove the tag'],
  'collection-tag-on-text': ['this tag is for a list or mapping, but the value is a scalar', 'Remove the tag'],
  'undefined-tag-handle': [
    'YAML reads this as a tag whose prefix (handle) is not defined',
    'Quote a value that starts with `!`',
  ],
  'unknown-tag': ['YAML reads this as a tag, but the tag is unknown', 'Quote a value that starts with `!`'],
  'undefined-alias': [
    'a leading "*" refers to an anchor, but this anchor is not defined',
    'Quote the value, or define the anchor',
  ],
  'recursive-alias': ['this alias is inside the value that it refers to', 'Replace the alias with a value'],
  'merge-without-block': [
    'the merge key "<<" needs a mapping, but this value is not one',
    'Refer to a mapping, or remove the line',
  ],
  'list-entry-expected': ['a list entry is expected here', checkIndentation],
  'key-expected-in-block': ['a key of the enclosing mapping is expected here', checkIndentation],
  'key-expected': ['a key is expected here', checkIndentation],
  'key-not-scalar': ['a key cannot be a list or a mapping', 'Use a plain name as the key, or quote it'],
  'bracket-list-not-closed': ['this list is missing a comma or its closing bracket', 'Add the missing `,` or `]`'],
  'brace-block-not-closed': ['this mapping is missing a comma or its closing brace', 'Add the missing `,` or `}`'],
  'several-documents': ['a second YAML document is not allowed', 'Merge the documents into one'],
  'text-after-document': ['unexpected text follows the end of the document', checkIndentation],
  'not-a-mapping': ['the top level must be a mapping', 'Write the settings as `key: value` pairs'],
}

/** Explains a YAML error and how to correct it. */
export function describeYamlProblem(detail: YamlErrorDetail): SyntaxProblemText {
  switch (detail.kind) {
    case 'cannot-start-value':
      return [`a value cannot start with ${quoteToken(detail.character)}`, quoteValue]
    case 'bracket-not-opened':
      return [
        `this ${quoteToken(detail.character)} has no opening bracket`,
        'Add the opening bracket, or remove this one',
      ]
    case 'name-missing':
      return [`the name after ${quoteToken(detail.character)} is missing`, quoteValue]
    case 'unknown-escape':
      return [`\\${detail.character} is not a valid escape sequence in double quotes`, 'Use single quotes']
    case 'escape-without-digits':
      return [
        `the escape sequence \\${detail.letter} needs ${detail.digits} hexadecimal digits`,
        'Add the digits, or use single quotes for a literal backslash',
      ]
    case 'control-character':
      return [`YAML does not allow the character ${formatCodePoint(detail.character)}`, 'Remove the character']
    case 'non-ascii-space':
      return [
        `this character (${formatCodePoint(detail.character)}) looks like a space, but YAML treats it as text`,
        'Replace it with an ordinary space',
      ]
    case 'over-limit':
      return [`it has ${describeLimit(detail.limit)}`, 'Simplify or split the file']
    case 'too-many-aliases':
      return [
        `it has more than ${detail.limit} aliases of lists and mappings`,
        'Replace some aliases with their values',
      ]
    default:
      return simpleMessages[detail.kind]
  }
}

/** Quotes source text for a headline, which must not contain backticks. */
export function quoteToken(token: string): string {
  if (token === '`') return 'a backtick'
  return /^["']/.test(token) && token.length > 1 ? token : `"${token}"`
}

/** Formats a character's code point, such as `U+0007`. */
function formatCodePoint(character: string): string {
  return `U+${character.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')}`
}
