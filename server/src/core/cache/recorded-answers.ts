/**
 * The inputs that a computation only discovers while it runs, such as the files that it includes or looks for in vain.
 *
 * The computation gets its input by asking questions. Its result stays valid while each gets the same answer.
 */

import { areIdentical } from './generational-cache.ts'

/** Questions are told apart by identity, so they must be constants. Lists are compared by their items. */
export type Question<Source, Answer> = (source: Source, subject: string) => Answer

export type Ask<Source> = <Answer>(question: Question<Source, Answer>, subject?: string) => Answer

/** It holds no source, so keeping it keeps no other file of that time alive. */
export type Answers<Source> = ReadonlyMap<Question<Source, unknown>, ReadonlyMap<string, unknown>>

export const askSource =
  <Source>(source: Source): Ask<Source> =>
  (question, subject = '') =>
    question(source, subject)

/** Returns an `ask` that passes each question on once, and the answers that it has got so far. */
export function recordAnswers<Source>(outer: Ask<Source>): {
  readonly ask: Ask<Source>
  readonly answers: Answers<Source>
} {
  const answers = new Map<Question<Source, unknown>, Map<string, unknown>>()

  function ask<Answer>(question: Question<Source, Answer>, subject = ''): Answer {
    let bySubject = answers.get(question)
    if (!bySubject) {
      bySubject = new Map()
      answers.set(question, bySubject)
    }

    if (!bySubject.has(subject)) bySubject.set(subject, outer(question, subject))
    return bySubject.get(subject) as Answer
  }
  return { ask, answers }
}

export function areAnswersUnchanged<Source>(answers: Answers<Source>, ask: Ask<Source>): boolean {
  for (const [question, bySubject] of answers)
    for (const [subject, answer] of bySubject) if (!isSameAnswer(answer, ask(question, subject))) return false
  return true
}

const isSameAnswer = (a: unknown, b: unknown): boolean =>
  a === b || (Array.isArray(a) && Array.isArray(b) && areIdentical(a, b))
