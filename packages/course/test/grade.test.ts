import { assert, describe, expect, it } from 'vitest';
import {
  chapters,
  exercises,
  type Files,
  findExercise,
  gradeWith,
  startingText,
  textOf,
} from '../src/internal.js';
import { answers, submit, tla } from './answers.js';

describe('the checks before a grader runs', () => {
  const exercise = findExercise('counter') ?? expect.unreachable();
  const start = startingText(exercise);
  const grade = (files: Files) => gradeWith(() => Promise.resolve('graded'), exercise, files);
  const gradeModule = (text: string) => grade({ 'Counter.tla': text });

  it('accepts a byte order mark, CRLF, tabs, blank lines and comments in the answer', async () => {
    const answered = tla('\\* no INSTANCE\n(* nor\nINSTANCE *)')(start).replace(
      '\n        /\\ open',
      '\n\n\t/\\ open',
    );
    const given = exercise.given['Counter.cfg']?.replaceAll('\n', '\r\n') ?? '';
    const files = { 'Counter.tla': `\ufeff${answered.replaceAll('\n', '\r\n')}`, 'Counter.cfg': given };
    expect(await grade(files)).toEqual({ verdict: 'passed', message: 'graded' });
  });

  it('accepts comments outside the answer', async () => {
    const text = start
      .replace('open = TRUE', 'open = TRUE \\* (* a note')
      .replace('Close ==', '(* a (* nested *)\n "note *)\nClose ==')
      .replace('A museum', 'A zoo');
    expect(await gradeModule(text)).toEqual({ verdict: 'passed', message: 'graded' });
  });

  it.each([
    ['a given line in a comment', start.replace('/\\ open = TRUE', '\\* $&'), /given part has changed/],
    [
      'code between strings that look like a comment',
      tla('A == "(*" B == INSTANCE M C == "*)"')(start),
      /may not use INSTANCE/,
    ],
    ['an unclosed comment', tla('(* (* *)')(start), /not closed/],
    ['a changed line', start.replace('open = TRUE', 'open = FALSE'), /given part has changed[^]*open = TRUE/],
    ['a removed marker', start.replace('\\* END ANSWER\n', ''), /given part has changed/],
    ['an added line', `${start}Extra == 1\n`, /Remove this line/],
    ['an early end of the module', tla('====')(start), /may not use ====/],
    ['an empty file', '\n', /is empty/],
  ])('rejects %s', async (_, text, message) => {
    expect(await gradeModule(text)).toMatchObject({
      verdict: 'failed',
      message: expect.stringMatching(message),
    });
  });

  it('rejects a changed cfg file, and a missing answer', async () => {
    expect((await grade({ 'Counter.tla': start, 'Counter.cfg': '' })).message).toMatch(
      /Counter.cfg is given/,
    );
    expect((await grade({})).message).toMatch(/Counter.tla is missing/);
  });
});

it.each([
  ['a false conjunct', 'count[g] < 1', 26],
  ['an action that allows too much', 'TRUE', 24],
])('gives the line of %s', async (_, guard, line) => {
  const exercise = findExercise('counter');
  assert(exercise?.grader);
  const answer = tla(String.raw`Enter(g) ==
    /\ open
    /\ ${guard}
    /\ count' = [count EXCEPT ![g] = @ + 1] /\ UNCHANGED open
Reset == ~open /\ open' = TRUE /\ count' = [g \in Gate |-> 0]`);
  const grade = await gradeWith(exercise.grader, exercise, submit(exercise, answer));
  expect(grade).toMatchObject({ verdict: 'failed', line });
});

it('gives the line of a syntax error that only the JavaScript engine finds', async () => {
  const exercise = findExercise('learner');
  assert(exercise?.grader);
  const grade = await gradeWith(exercise.grader, exercise, { 'learner.ts': 'const a = 1;\n\nconst a = 2;' });
  expect(grade).toMatchObject({ verdict: 'failed', line: 3 });
});

it('every exercise has hints, tested answers and a mention in its chapter', () => {
  expect(Object.keys(answers)).toEqual(exercises.map(({ name }) => name));
  for (const { hints, number, page, title } of exercises) {
    expect(hints.length).toBeGreaterThan(1);
    expect(textOf(`chapters/${page}`)).toContain(`**${number} ${title}.**`);
  }
});

it('the chapters quote the specifications exactly', () => {
  const specs = ['specs/Consensus', 'specs/Voting', 'specs/Paxos', 'models/Lock']
    .map((name) => textOf(`${name}.tla`))
    .join('\n');
  const quoted = chapters.flatMap(({ page }) => [
    ...textOf(`chapters/${page}`).matchAll(/^```tla\n(.*?)^```/gms),
  ]);
  const paragraphs = quoted.flatMap(([, block = '']) => block.trimEnd().split('\n\n'));
  expect(paragraphs.length).toBeGreaterThan(15);
  expect(paragraphs.filter((paragraph) => !specs.includes(paragraph))).toEqual([]);
});
