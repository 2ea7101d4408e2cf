import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';
import type { StudyOptions } from './handler.js';

export const addStudy: CommandDefinition = defineCommand(
  `
Compares algorithms by which nodes try to agree on a value, the simplest first and Paxos last. For each, it searches for runs that go wrong. It prints a table. Exit code 1: a result differs from the expected one.
[algorithm...]  the names of their models (default: all)
--tlc           let TLC judge the same (needs Java, and some minutes)
--json          print the result as JSON, with the runs
synod study
synod study Majority --json`,
  async ({ project, color }, models: string[], options: Omit<StudyOptions, 'color'>) =>
    (await import('./handler.js')).studyCommand(await project(), models, { ...options, color }),
);
