import { Rejection } from './exercise.js';

interface Line {
  readonly number: number;
  readonly text: string;
}

const isMarker = (text: string, word: string): boolean => text.startsWith(`\\* ${word} ANSWER`);

/** Blanks out the comments of a module, except the answer markers. Block comments nest. */
function withoutComments(module: string): string {
  const inCode = /"(?:[^"\\\n]|\\.)*"|\\\*.*|\(\*|[^]/y;
  const inComment = /\(\*|\*\)|[^]/y;
  const openings: number[] = [];
  let code = '';
  while (code.length < module.length) {
    const pattern = openings.length > 0 ? inComment : inCode;
    pattern.lastIndex = code.length;
    const [token = ' '] = pattern.exec(module) ?? [];
    if (token === '(*') openings.push(code.length);
    const isComment = openings.length > 0 || /^\\\*(?!\s+(?:BEGIN|END)\s+ANSWER)/.test(token);
    code += isComment ? token.replaceAll(/[^\n]/g, ' ') : token;
    if (token === '*)') openings.pop();
  }
  if (openings.length === 0) return code;
  const line = module.slice(0, openings[0]).split('\n').length;
  throw new Rejection('This comment is not closed. End it with *).', { line });
}

/** Splits the lines of code of a module into the given ones, and those between the answer markers. */
function splitModule(module: string): { readonly given: readonly Line[]; readonly answer: readonly Line[] } {
  const [given, answer]: [Line[], Line[]] = [[], []];
  let isInAnswer = false;
  for (const [index, line] of withoutComments(module).split('\n').entries()) {
    const text = line.trim().replaceAll(/\s+/g, ' ');
    if (isMarker(text, 'END')) isInAnswer = false;
    if (text !== '') (isInAnswer ? answer : given).push({ number: index + 1, text });
    if (isMarker(text, 'BEGIN')) isInAnswer = true;
  }
  return { given, answer };
}

/** @throws Rejection if a module's code differs from its starting file outside the answer markers */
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
  for (const { number, text } of splitModule(module).answer) {
    const [match] = pattern.exec(text) ?? [];
    if (match !== undefined)
      throw new Rejection(`This answer may not use ${match}. ${advice}`, { line: number });
  }
}

/** The code between the answer markers, without comments. */
export const answerCode = (module: string): string =>
  splitModule(module)
    .answer.map(({ text }) => text)
    .join('\n');

/** The line on which the answer defines an operator. */
export function definitionLine(module: string, name: string): number | undefined {
  return splitModule(module).answer.find(({ text }) => /^(\w+)[^=]*==/.exec(text)?.[1] === name)?.number;
}
