/** Messages for YAML syntax errors, worded to complete a sentence. */
import type { SimpleYamlProblemKind, YamlErrorDetail } from '../../syntax/yaml/yaml-problem.ts'

const simpleMessages: Readonly<Record<SimpleYamlProblemKind, string>> = {
  'tab-as-blank': 'a tab where only blanks may stand',
  'byte-not-utf8': 'a byte that is not UTF-8, not even allowed in a comment; save the file as UTF-8',
  'unknown-directive': 'a directive that YAML 1.1 does not know',
  'brackets-too-deep': 'brackets nested too deeply',
  'misplaced-list-entry': 'a list entry that is not allowed here',
  'misplaced-key': 'a key that is not allowed here',
  'second-colon': 'a second colon on the line; quote the value',
  'character-in-name': 'a character that a name cannot hold',
  'unreadable-tag': 'a tag that cannot be read',
  'key-without-colon': 'a key without a colon, or without the blank that must follow it',
  'block-text-indented-by-zero': 'a block text indented by 0',
  'block-text-header': 'something after the sign of a block text',
  'quote-not-closed': 'a quote that is never closed',
  'quote-open-at-document-end': 'a quote that is not closed before the document ends',
  'blocks-too-deep': 'blocks nested too deeply',
  'value-expected': 'something else where a value should be',
  'tag-on-collection': 'a tag before a list or a block',
  'collection-tag-on-text': 'a tag of lists or blocks before a plain value; take the tag out',
  'undefined-tag-handle': 'a tag whose handle is not defined; quote a value that begins with `!`',
  'unknown-tag': 'a tag that Cassandra does not know; quote a value that begins with `!`',
  'undefined-alias': 'nothing is named what follows the `*`; quote a value that begins with `*`',
  'recursive-alias': 'an alias inside of what it names',
  'merge-without-block': '`<<` takes the keys of another block, and this is none',
  'list-entry-expected': 'something that is no list entry inside a list; check the indentation',
  'key-expected-in-block': 'something that is no key inside a block; check the indentation',
  'key-expected': 'something that is no key; check the indentation',
  'key-not-scalar': 'a key that is a list or a block',
  'bracket-list-not-closed': 'a list in brackets without its comma or its `]`',
  'brace-block-not-closed': 'a block in braces without its comma or its `}`',
  'several-documents': 'a second document',
  'text-after-document': 'something after the end of the document; check the indentation',
  'not-a-mapping': 'no `key: value` at the top',
}

/** Describes a YAML error as the end of the sentence "Cassandra cannot read this file: …". */
export function describeYamlProblem(detail: YamlErrorDetail): string {
  switch (detail.kind) {
    case 'cannot-start-value':
      return `\`${detail.character}\` cannot start a value; quote it`
    case 'bracket-not-opened':
      return `\`${detail.character}\` without its opening bracket`
    case 'name-missing':
      return `\`${detail.character}\` without a name; quote the value`
    case 'unknown-escape':
      return `\`\\${detail.character}\` means nothing between double quotes; use single quotes`
    case 'escape-without-digits':
      return `\`\\${detail.letter}\` needs ${detail.digits} hexadecimal digits`
    case 'control-character':
      return `the character ${formatCodePoint(detail.character)}, which YAML does not allow`
    case 'too-many-aliases':
      return `more than ${detail.limit} aliases of lists and blocks`
    default:
      return simpleMessages[detail.kind]
  }
}

/** Formats a character's code point, such as `U+0007`. */
function formatCodePoint(character: string): string {
  return `U+${character.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')}`
}
