import {
  addSpecification,
  type CommandDefinition,
  defineCommand,
  parsePositiveInteger,
} from '../../terminal/define-command.js';
import { coverKinds, type GenerateCommandOptions, observeModes } from './options.js';

export const addGenerate: CommandDefinition = defineCommand(
  `
Generate test cases from a specification: a small set of short behaviours that together cover its state graph.
--cover <kind>         cover all actions, states or steps (transitions) (required)
--max-length <n>       maximum number of steps per test case
--out <dir>            write one file per test case to this directory, which must be new or empty
--observe <variables>  with --out: variables to record after each step (default: all)
--json                 print the statistics as JSON
synod generate --spec synod/Tickets.tla --cover steps --out cases`,
  async ({ project, color }, options: Omit<GenerateCommandOptions, 'color'>) =>
    (await import('./handler.js')).generateCommand(project, { ...options, color }),
  {
    cover: (option) => option.choices(coverKinds),
    'max-length': (option) => option.argParser(parsePositiveInteger),
    observe: (option) => option.choices(observeModes),
  },
  addSpecification,
);
