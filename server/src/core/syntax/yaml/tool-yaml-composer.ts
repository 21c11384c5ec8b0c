/** Runs the parser and composer of the `yaml` package on adjusted lexemes, with a limit on nesting. */
import { Composer, type Document, Parser } from 'yaml'
import { inputLimits } from '../../source/limits.ts'
import { lexToolYaml, type ToolYamlScan } from './tool-yaml-lexer.ts'

/** `outerDepth` is the number of collections that enclose the text. */
export function composeDocuments(scan: ToolYamlScan, outerDepth = 0): readonly Document.Parsed[] {
  const parser = new Parser()
  // The package's own check for duplicate keys takes quadratic time.
  const composer = new Composer({ schema: 'failsafe', uniqueKeys: false, strict: false })
  const documents: Document.Parsed[] = []
  const compose = (tokens: ReturnType<Parser['end']>) => {
    for (const token of tokens) documents.push(...composer.next(token))
  }
  for (const lexeme of lexToolYaml(scan)) {
    compose(parser.next(lexeme))
    if (outerDepth + parser.stack.length <= inputLimits.yamlDepth.max + 2) continue
    const detail = { kind: 'over-limit', limit: inputLimits.yamlDepth } as const
    scan.problems.push({ detail, start: parser.offset - 1, end: parser.offset })
    return documents
  }
  compose(parser.end())
  return [...documents, ...composer.end(true, scan.text.length)]
}
