/** Messages for YAML syntax errors. */
import { code } from '../../format/message-template.ts'
import { describeLimit } from '../../source/limits.ts'
import type { SimpleYamlProblemKind, YamlErrorDetail } from '../../syntax/yaml/yaml-problem.ts'

const simpleMessages: Readonly<Record<SimpleYamlProblemKind, string>> = {
  'tab-as-blank': 'A tab is not allowed here. Use spaces.',
  'byte-not-utf8': 'This byte is not valid UTF-8, which is an error even in a comment. Save the file as UTF-8.',
  'unknown-directive': 'YAML 1.1 does not have this directive.',
  'brackets-too-deep': 'Brackets are nested too deeply.',
  'misplaced-list-entry': 'A list entry is not allowed here.',
  'misplaced-key': 'A key is not allowed here.',
  'second-colon': 'This line has a second colon. Quote the value, as in `key: "a: b"`.',
  'character-in-name': 'This character is not allowed in the name of an anchor or alias.',
  'unreadable-tag': 'This tag is malformed.',
  'key-without-colon': 'This key needs a colon followed by a space.',
  'block-text-indented-by-zero': 'The indentation number after `|` or `>` cannot be 0.',
  'block-text-header': 'Unexpected text follows the `|` or `>` that starts a block scalar.',
  'quote-not-closed': 'This quote is never closed.',
  'quote-open-at-document-end': 'This quote is not closed before the end of the document.',
  'bad-indentation':
    'This line is not aligned with the other keys or list entries of its block. Check the indentation.',
  'unexpected-text': 'This text is not allowed here. Check the indentation, and quote a value with special characters.',
  'duplicate-key': 'This key occurs twice in the same mapping. Remove or rename one of the two.',
  'unquoted-template': 'A value that starts with `{{` needs quotes around the whole value.',
  'value-expected': 'A value is expected here.',
  'tag-on-collection': 'This tag is not allowed on a list or mapping.',
  'collection-tag-on-text': 'This tag is for a list or mapping, but the value is a scalar. Remove the tag.',
  'undefined-tag-handle':
    'YAML reads this as a tag, but its prefix (handle) is not defined. Quote a value that starts with `!`.',
  'unknown-tag': 'YAML reads this as a tag, but the tag is unknown. Quote a value that starts with `!`.',
  'undefined-alias': 'In YAML, a leading `*` refers to an anchor, but this anchor is not defined. Quote the value.',
  'recursive-alias': 'This alias (`*name`) is inside the value that it refers to.',
  'merge-without-block': 'The merge key `<<` needs a mapping, but this value is not one.',
  'list-entry-expected': 'A list entry is expected here. Check the indentation.',
  'key-expected-in-block': 'A key of the enclosing mapping is expected here. Check the indentation.',
  'key-expected': 'A key is expected here. Check the indentation.',
  'key-not-scalar': 'A key cannot be a list or a mapping.',
  'bracket-list-not-closed': 'This list is missing a comma or its closing `]`.',
  'brace-block-not-closed': 'This mapping is missing a comma or its closing `}`.',
  'several-documents': 'A second YAML document is not allowed.',
  'text-after-document': 'Unexpected text follows the end of the document. Check the indentation.',
  'not-a-mapping': 'The top level must be a mapping of `key: value` pairs.',
}

/** Describes a YAML error in complete sentences. */
export function describeYamlProblem(detail: YamlErrorDetail): string {
  switch (detail.kind) {
    case 'cannot-start-value':
      return `A value cannot start with ${code(detail.character)}. Quote the value.`
    case 'bracket-not-opened':
      return `This ${code(detail.character)} has no opening bracket.`
    case 'name-missing':
      return `The name after ${code(detail.character)} is missing. Quote the value.`
    case 'unknown-escape':
      return `\`\\${detail.character}\` is not a valid escape sequence in double quotes. Use single quotes.`
    case 'escape-without-digits':
      return `The escape sequence \`\\${detail.letter}\` needs ${detail.digits} hexadecimal digits.`
    case 'control-character':
      return `YAML does not allow the character ${formatCodePoint(detail.character)}.`
    case 'non-ascii-space':
      return `This character (${formatCodePoint(detail.character)}) looks like a space, but YAML treats it as text. Replace it with an ordinary space.`
    case 'over-limit':
      return `The file has ${describeLimit(detail.limit)}.`
    case 'too-many-aliases':
      return `The file has more than ${detail.limit} aliases of lists and mappings.`
    default:
      return simpleMessages[detail.kind]
  }
}

/** Formats a character's code point, such as `U+0007`. */
function formatCodePoint(character: string): string {
  return `U+${character.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')}`
}
