/** Files beside cassandra.yaml that operators write for their pods: location and options of Java. */
import { type RenderedFile, type RenderedText, renderedText } from '../../source/rendered-file.ts'
import { type Located, type Span, textAt } from '../../source/span.ts'
import type { OptionLine } from './option-lines.ts'

export function rackdcFile(datacenter: Located<string>, rack: Located<string>, at: Span): RenderedFile {
  const text = renderedText()
  text.make('dc=', datacenter.span)
  printUnquoted(text, datacenter)
  text.make('\nrack=', rack.span)
  printUnquoted(text, rack)
  text.make('\n', rack.span)
  return text.finish('cassandra-rackdc.properties', at)
}

function printUnquoted(text: RenderedText, { value, span }: Located<string>): void {
  if (textAt(span) === value) text.copy(span)
  else text.make(value, span)
}

/** Option files with the resource's own lines first; the image's others are not known here. */
export function optionFilesOf(options: readonly OptionLine[], at: Span): readonly RenderedFile[] {
  const names = [...new Set(options.map(({ file }) => file))]
  return names.map(name => {
    const text = renderedText()
    const isScript = name === 'cassandra-env.sh'
    for (const line of options.filter(({ file }) => file === name)) {
      if (isScript) text.make('JVM_OPTS="$JVM_OPTS ', line.at)
      text.make(line.flag, line.at)
      if (line.computed === undefined) text.copy(line.at)
      else text.make(line.computed, line.at)
      text.make(isScript ? '"\n' : '\n', line.at)
    }
    text.ship("{% include 'what the image has' %}\n", at)
    return text.finish(name, at)
  })
}
