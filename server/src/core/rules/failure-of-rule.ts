/** What people read where a rule threw: no rule of its own, for it judges no file. */
import { msg } from '../format/say.ts'
import type { Span } from '../source/span.ts'
import type { Violation } from './rule.ts'

/** The error's message is left out: it may quote a file. */
export function createInternalErrorViolation(component: string, error: unknown, span: Span): Violation {
  const errorName = error instanceof Error ? error.name : 'unknown error'
  return {
    span,
    effect: 'informs',
    certainty: 'proven',
    cause: component,
    message:
      msg`The ${component} failed here (${errorName}). This is a fault of Foretell, not of your files: report it. ` +
      'All else is judged. Check by hand what this one looks for.',
  }
}

/** `files` is a kind of them, in the plural. */
export function createTooManyNodesViolation(fileKind: string, maxNodes: number, span: Span): Violation {
  return {
    ...createInternalErrorViolation(`reader of ${fileKind}`, undefined, span),
    message:
      msg`The ${fileKind} declare more than ${maxNodes} nodes: none of them is judged. ` +
      'Exclude some of these files in foretell.yaml.',
  }
}
