import {
  addSpecification,
  type CommandDefinition,
  defineCommand,
  parsePositiveInteger,
} from '../../terminal/define-command.js';
import { covers, type GenerateCommandOptions, observations } from './options.js';

export const addGenerate: CommandDefinition = defineCommand(
  `
Generates test cases from a specification: few and short sequences of steps (behaviours) that together cover all of it.
--cover <what>         cover all actions, all states or all steps (required)
--max-length <n>       the most steps that a test case may have
--out <folder>         write a file for each test case into this folder, which must be new or empty
--observe <variables>  with --out: which variables are written after each step (default: all)
--json                 print the figures as JSON
synod generate --spec synod/Tickets.tla --cover steps --out cases`,
  async ({ project, color }, options: Omit<GenerateCommandOptions, 'color'>) =>
    (await import('./handler.js')).generateCommand(project, { ...options, color }),
  {
    cover: (option) => option.choices(covers),
    'max-length': (option) => option.argParser(parsePositiveInteger),
    observe: (option) => option.choices(observations),
  },
  addSpecification,
);
