/** How rules call a Java option: its name without its value, which may be a secret. */
import type { Span } from '../../source/span.ts'
import { getSpanText } from '../../source/span.ts'

/** `-Xmx` of `-Xmx8G`, `-XX:MaxGCPauseMillis` of `-XX:MaxGCPauseMillis=300`. */
export function getJavaOptionName(span: Span): string {
  const text = getSpanText(span).trim()
  return (/^-X(?:m[nsx]|ss)/.exec(text) ?? /^[^=\s"']{0,80}/.exec(text))![0]
}
