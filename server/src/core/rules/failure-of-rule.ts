/** What people read where a rule threw: no rule of its own, for it judges no file. */
import { say } from '../format/say.ts'
import type { Span } from '../source/span.ts'
import type { Report } from './rule.ts'

/** The error's message is left out: it may quote a file. */
export function reportOfFailure(failed: string, error: unknown, at: Span): Report {
  const name = error instanceof Error ? error.name : 'unknown error'
  return {
    at,
    effect: 'informs',
    certainty: 'proven',
    cause: failed,
    message:
      say`The ${failed} failed here (${name}). This is a fault of Foretell, not of your files: report it. ` +
      'All else is judged. Check by hand what this one looks for.',
  }
}

/** `files` is a kind of them, in the plural. */
export function reportOfTooManyNodes(files: string, most: number, at: Span): Report {
  return {
    ...reportOfFailure(`reader of ${files}`, undefined, at),
    message:
      say`The ${files} declare more than ${most} nodes: none of them is judged. ` +
      'Exclude some of these files in foretell.yaml.',
  }
}
