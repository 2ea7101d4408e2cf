import { assert, expect, it } from 'vitest';
import { random } from '../../../../packages/checker/tla/fuzz/random.js';
import { exercises, startingText } from '../../../../packages/course/src/internal.js';
import { gradeExercise } from '../../../../packages/course/src/node/internal.js';
import { answers, submit } from '../../../../packages/course/test/answers.js';
import { equivalentMutants } from '../../../../packages/course/test/equivalent-mutants.js';
import { mutantsOfAnswer } from '../../../../packages/course/test/mutate.js';
import { mutantsOfScript } from './mutate-script.js';

const isFullRun = process.env['SYNOD_COURSE_MUTANTS'] === 'all';
const sampleSize = 2;

it.for(exercises)(
  '$number $name passes only the equivalent mutants of its solution',
  { timeout: 900_000 },
  async (exercise) => {
    const { file, name } = exercise;
    const solution = answers[name]?.right[0];
    assert(solution);
    const all = await mutantsOfAnswer(file, solution(startingText(exercise)), mutantsOfScript);
    const generator = random(1, all.length);
    const sample = Array.from({ length: sampleSize }, () => generator.pick(all));
    // These pass the small models first, so each takes as long to grade as a solution.
    const aboutBallots = all.filter(({ isAboutBallots }) => isAboutBallots);
    if (aboutBallots.length > 0) sample.push(generator.pick(aboutBallots));
    const mutants = isFullRun ? all : sample;
    const equivalent = equivalentMutants[name] ?? [];
    expect(all.map((mutant) => mutant.name)).toEqual(expect.arrayContaining([...equivalent]));
    expect(mutants).not.toEqual([]);
    for (const mutant of mutants) {
      const { verdict, message } = await gradeExercise(
        exercise,
        submit(exercise, () => mutant.text),
      );
      expect
        .soft(verdict, `${mutant.name}\n${message}`)
        .toBe(equivalent.includes(mutant.name) ? 'passed' : 'failed');
    }
  },
);
