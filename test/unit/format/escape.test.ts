/** Tests the conversion of messages to Markdown and HTML: backticks mark code, and untrusted names stay inert. */
import { describe, expect, test } from 'vitest'
import { renderHtmlText, renderMarkdownText } from '../../../server/src/core/format/escape.ts'

describe('renderMarkdownText', () => {
  test('keeps balanced backticks as code spans and escapes the rest', () => {
    expect(renderMarkdownText('Run `nodetool repair *` on db[1] for `shop`.')).toBe(
      'Run `nodetool repair *` on db\\[1\\] for `shop`.',
    )
  })

  test('escapes every backtick if they are not balanced', () => {
    expect(renderMarkdownText('Keyspace `a`<b>` fails')).toBe('Keyspace \\`a\\`&lt;b>\\` fails')
  })

  test.each([
    ['a link', '[x](y)', '\\[x\\](y)'],
    ['a URL', 'https://example.org', 'https:\u200b//example.org'],
    ['a URL without a scheme', '//example.org', '/\u200b/example.org'],
    ['HTML', '<img src=x>', '&lt;img src=x>'],
    ['a mention', '@team', '@\u200bteam'],
    ['a table cell', 'x | y', 'x \\| y'],
  ])('a name that closes its code span cannot form %s', (_, name, escaped) => {
    expect(renderMarkdownText(`\`a\` ${name} \`b\``)).toBe(`\`a\` ${escaped} \`b\``)
  })

  test.each(['@``team', 'https:/``/example.org', 'www``.example.org', '#``1', '&``lt;'])(
    'an empty code span does not join the halves of %s',
    name => expect(renderMarkdownText(name)).toBe(name.replace('``', '\\`\\`')),
  )

  test('escapes a pipe outside the code span, so that it is valid both in a table and in a sentence', () => {
    expect(renderMarkdownText('`a|b`')).toBe('`a`\\|`b`')
    expect(renderMarkdownText('`a\\|<b>|`')).toBe('`a\\`\\|`<b>`\\|')
  })

  test.each(['\n', '\r', '\r\n'])('replaces the line ending %j with a space', lineEnding => {
    expect(renderMarkdownText(['a', '`b`', '`c', 'd`'].join(lineEnding))).toBe('a `b` `c d`')
  })
})

test('renderHtmlText turns balanced backticks into code elements and escapes all text', () => {
  expect(renderHtmlText('Drop `<b>` & retry.')).toBe('Drop <code>&lt;b&gt;</code> &amp; retry.')
  expect(renderHtmlText('One ` and <i>')).toBe('One ` and &lt;i&gt;')
})
