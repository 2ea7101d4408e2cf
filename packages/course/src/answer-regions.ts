import { Rejection } from './exercise.js';

interface Line {
  readonly number: number;
  readonly text: string;
}

const isMarker = (text: string, word: string): boolean => text.startsWith(`\\* ${word} ANSWER`);

/** Splits the non-blank lines of a module into the given ones, and those between the answer markers. */
function splitModule(module: string): { readonly given: readonly Line[]; readonly answer: readonly Line[] } {
  const [given, answer]: [Line[], Line[]] = [[], []];
  let isInAnswer = false;
  for (const [index, line] of module.split('\n').entries()) {
    const text = line.trim().replaceAll(/\s+/g, ' ');
    if (isMarker(text, 'END')) isInAnswer = false;
    if (text !== '') (isInAnswer ? answer : given).push({ number: index + 1, text });
    if (isMarker(text, 'BEGIN')) isInAnswer = true;
  }
  return { given, answer };
}

/** @throws Rejection if a module differs from its starting file outside the answer markers */
export function assertOnlyAnswerChanged(module: string, start: string): void {
  const [actual, expected] = [splitModule(module).given, splitModule(start).given];
  for (let index = 0; index < Math.max(actual.length, expected.length); index++) {
    const [found, wanted] = [actual[index], expected[index]];
    if (found?.text === wanted?.text) continue;
    const repair =
      wanted === undefined ? 'Remove this line.' : `The course has this line here:\n  ${wanted.text}`;
    throw new Rejection(
      `A given part has changed. Edit only between BEGIN ANSWER and END ANSWER. ${repair}`,
      {
        line: found?.number,
      },
    );
  }
  forbidInAnswer(module, /\bINSTANCE\b|^====/, 'Write the definitions themselves.');
}

/** @throws Rejection if the answer has a match outside its comments */
export function forbidInAnswer(module: string, pattern: RegExp, advice: string): void {
  const lines = splitModule(module).answer;
  const code = lines
    .map(({ text }) => text)
    .join('\n')
    .replaceAll(/\\\*.*|\(\*[^]*?\*\)/g, (comment) => comment.replaceAll(/[^\n]/g, ''));
  for (const [index, text] of code.split('\n').entries()) {
    const [match] = pattern.exec(text) ?? [];
    if (match !== undefined)
      throw new Rejection(`This answer may not use ${match}. ${advice}`, { line: lines[index]?.number });
  }
}
