/**
 * Tests the parser for token files in every supported form: plain lists, `nodetool ring` output and `nodetool info -T`
 * output.
 */
import { describe, expect, test } from 'vitest'
import { getSpanText } from '../../../server/src/core/source/span.ts'
import { parseTokenFile } from '../../../server/src/core/syntax/token-file.ts'

const parse = (text: string) => parseTokenFile({ path: 'tokens/db1.txt', text })
const parseTokens = (text: string) => {
  const result = parse(text)
  return result.kind === 'tokens' ? result.tokens.map(token => token.value) : result
}

const ringOutput = `
Datacenter: dc1
==========
Address               Rack        Status State   Load            Owns                Token
                                                                                     3074457345618258602
10.20.1.1             r1          Up     Normal  104.35 KiB      66.67%              -9223372036854775808
10.20.1.2             rack two    Down   Normal  ?               66.67%              -3074457345618258603
10.20.1.1:7000        r1          ?      Leaving 1.2 GiB         ?                   3074457345618258602

  Warning: "nodetool ring" is used to output all the tokens of a node.
  To view status related info of a node use "nodetool status" instead.
`

describe('token lists', () => {
  test('accepts spaces, commas and line breaks as separators, and skips comments', () => {
    expect(parseTokens('# db1\r\n-9223372036854775808, 0\r\n 12\t+7 # moved\n\n')).toEqual([
      -9223372036854775808n,
      0n,
      12n,
      7n,
    ])
    expect(parseTokens('\uFEFFinitial_token: "-1,2"\n')).toEqual([-1n, 2n])
  })
  test('records the span of each token', () => {
    const result = parse('# two\ninitial_token: 10, -20\n')
    expect(result.kind === 'tokens' && result.tokens.map(token => getSpanText(token.span))).toEqual(['10', '-20'])
  })
  test('rejects a file with an invalid token, without quoting it, or with no tokens', () => {
    const result = parse('1\n2 hunter2\n')
    expect(result).toMatchObject({ kind: 'unreadable', invalidLine: { value: 2 } })
    expect(result.kind === 'unreadable' && result.reason).not.toContain('hunter2')
    expect(parse('# nothing yet\n')).toMatchObject({ kind: 'unreadable', reason: 'contains no tokens' })
    expect(parse('')).toMatchObject({ kind: 'unreadable' })
  })
})

describe('nodetool output', () => {
  test('reads the rows of ring and skips the line with only the last token', () => {
    const result = parse(ringOutput)
    expect(
      result.kind === 'ring' && result.rows.map(row => [row.address, row.token.value, getSpanText(row.token.span)]),
    ).toEqual([
      ['10.20.1.1', -9223372036854775808n, '-9223372036854775808'],
      ['10.20.1.2', -3074457345618258603n, '-3074457345618258603'],
      ['10.20.1.1:7000', 3074457345618258602n, '3074457345618258602'],
    ])
  })
  test('reads the Token lines of info -T', () => {
    const infoOutput =
      'ID                     : 7a3\nGossip active          : true\nToken                  : -5\nToken                  : 17\n'
    expect(parseTokens(infoOutput)).toEqual([-5n, 17n])
  })
  test('explains that info without -T lists no tokens', () => {
    expect(parse('ID : 7a3\nToken                  : (invoke with -T/--tokens to see all 16 tokens)\n')).toMatchObject({
      kind: 'unreadable',
      reason: expect.stringContaining('-T'),
    })
  })
})
