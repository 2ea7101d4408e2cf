import { exitCodeOf } from '../../terminal/conclusion.js';
import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';
import type { LearnOptions } from './handler.js';

export const addLearn: CommandDefinition = defineCommand(
  `
Take a course from TLA+ to a replicated log, for programmers who know TypeScript. Writes the chapters and exercises to a directory, without overwriting your work, then grades each exercise when you save it. With --check, exit code 0: all passed. 1: some failed. 2: inconclusive, or an error occurred.
[dir]                directory of the course (default: synod-course)
--write              write the course, name the next task and exit
--check              grade the answers once and exit, without changing them
--exercise <name>    with --check or --hint: only this exercise, by its number or name; otherwise, start with it
--hint               print the hints for the next exercise and exit
--json               with --check: print the result as JSON
--timeout <seconds>  time limit for grading one exercise (default: 60)
synod learn course
synod learn course --check --exercise 1.2
synod learn course --check --json`,
  async (_, dir: string | undefined, options: LearnOptions) => {
    const { checkCommand, learnCommand } = await import('./handler.js');
    const directory = dir ?? 'synod-course';
    return options.check === true
      ? exitCodeOf(await checkCommand(directory, options))
      : learnCommand(directory, options);
  },
);
