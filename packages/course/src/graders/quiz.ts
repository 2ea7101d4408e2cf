import { counted } from '@synod/tla/internal';
import { type Grader, Rejection, type Submission } from '../exercise.js';
import { answerLines } from './text-lines.js';

export interface Question {
  /** The right answer, as a set of items. The checkers compute it, so it cannot drift from the specification. */
  readonly expected: readonly string[];
  /** What to reconsider after a wrong answer. */
  readonly advice: string;
}

/** Splits `A(x, y), B` into `a(x,y)` and `b`. Braces are optional, and `none` is the empty set. */
function itemsOf(answer: string): ReadonlySet<string> {
  const items = answer.toLowerCase().match(/[^\s,(){}]+(?:\s*\([^)]*\))?/g) ?? [];
  return new Set(items.map((item) => item.replaceAll(/\s/g, '')).filter((item) => item !== 'none'));
}

/** Grades lines of the form `A: answer`. The questions are named A, B, C and so on. */
export function quiz(questionsOf: (submission: Submission) => Promise<readonly Question[]>): Grader {
  return async (submission) => {
    const questions = await questionsOf(submission);
    const names = questions.map((_, index) => String.fromCodePoint(65 + index));
    const answers = new Map<string, { readonly line: number; readonly answer: string }>();
    for (const { line, text } of answerLines(submission.text)) {
      const [, letter = '', answer = ''] = /^(\w)\s*:\s*(.*)$/.exec(text) ?? [];
      const name = letter.toUpperCase();
      if (!names.includes(name))
        throw new Rejection(
          `Expected one of ${names.join(', ')}, then a colon and your answer on the same line.`,
          { line },
        );
      if (answers.has(name)) throw new Rejection(`${name} is answered twice.`, { line });
      answers.set(name, { line, answer });
    }
    for (const [index, { expected, advice }] of questions.entries()) {
      const name = names[index] ?? '';
      const { line, answer = '' } = answers.get(name) ?? {};
      const progress =
        index === 0 ? '' : ` The ${index === 1 ? 'answer before it is' : 'answers before it are'} right.`;
      if (answer === '' || answer === '?')
        throw new Rejection(`${name} is not answered yet.${progress}`, { line });
      const [given, wanted] = [itemsOf(answer), itemsOf(expected.join(' '))];
      if (given.size !== wanted.size || [...wanted].some((item) => !given.has(item)))
        throw new Rejection(`${name} is not right.${progress}\n${advice}`, { line });
    }
    return `All ${counted(questions.length, 'answer')} are right.`;
  };
}
