import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';
import type { StudyOptions } from './handler.js';

export const addStudy: CommandDefinition = defineCommand(
  `
Compare consensus algorithms, from the simplest to Paxos: model-check each one and print a table of the properties that it satisfies or violates. The exit code is 1 if a result differs from the expected one.
[algorithm...]  the algorithms' model names (default: all)
--tlc           cross-check with TLC (requires Java; takes a few minutes)
--json          print the result as JSON, including the counterexamples
synod study
synod study Majority --json`,
  async ({ project, color }, models: string[], options: Omit<StudyOptions, 'color'>) =>
    (await import('./handler.js')).studyCommand(await project(), models, { ...options, color }),
);
