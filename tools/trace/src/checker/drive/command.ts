import { type RemarkOptions } from '@synod/checklist/internal';
import type { CoverageCriterion } from '@synod/conformance/internal';
import type { Option } from 'commander';
import {
  addSpecification,
  type CommandDefinition,
  defineCheckingCommand,
  parsePositiveInteger,
} from '../../terminal/define-command.js';
import { coverKinds } from '../generate/options.js';
import type { SpecificationOptions } from '../open/specification.js';

const positiveInteger = (option: Option): Option => option.argParser(parsePositiveInteger);

const parseNames = (text: string, previous: readonly string[] = []): readonly string[] => [
  ...previous,
  ...text.split(',').map((name) => name.trim()),
];

export const addDrive: CommandDefinition = defineCheckingCommand(
  `
Test a program against a specification (model-based testing): the program must perform every enabled action and reject every disabled one. Exit codes: 0 the program conforms, 1 it diverges or violates an invariant or a safety property (a shrunk counterexample is printed), 2 inconclusive or error.
[command...]         the program and its arguments, after --; it reads JSON requests from standard input and responds to each, one per line
--roles              test Synod's Paxos proposer, acceptor and learner instead of a program
--restart            with --roles: crash and restart the nodes before each step
--cover <kind>       cover all actions, states or steps (transitions) (default: steps)
--max-length <n>     reset the program after at most n steps
--random <n>         run n random behaviours instead of covering the state graph; the model need not be finite
--seed <n>           with --random: random seed; the same seed gives the same behaviours
--length <n>         with --random: steps per behaviour (default: 40)
--snapshot           request every step in every state of the program, even a hidden one; the program must respond to {"snapshot":true}
--max-states <n>     with --snapshot: the maximum number of the program's states (by default, the search stops after a number of requests that suits the model)
--replay <trace>     replay a counterexample from "synod explore --save-trace"; exit with 1 if the program reproduces it, 0 if it rejects a step, 2 otherwise
--hidden-variables <paths>  what the program lacks, separated by commas: variables, or parts such as 'node[*].sent'; it must report everything else
--no-refusals        do not test that disabled actions are rejected
--no-shrink          do not shrink the counterexample
--timeout <seconds>  timeout for each response (default: 10)
--json               print the result as JSON
--junit <file>       write a JUnit XML report to this file
synod drive --spec synod/Tickets.tla -- ./your-program
synod drive --model MCPaxosTiny --roles --restart`,
  async ({ project, color }, command: string[], options: Omit<DriveCommandOptions, 'color'>) =>
    (await import('./handler.js')).driveCommand(project, command, { ...options, color }),
  {
    cover: (option) => option.choices(coverKinds),
    'max-length': positiveInteger,
    random: positiveInteger,
    'max-states': positiveInteger,
    length: positiveInteger,
    'hidden-variables': (option) => option.argParser(parseNames),
  },
  addSpecification,
);

/** Options of `synod drive`. */
export interface DriveCommandOptions extends RemarkOptions, SpecificationOptions {
  /** Test Synod's own Paxos implementation instead of an external program. */
  readonly roles?: boolean;
  /** With `roles`: crash and restart the nodes before each step. */
  readonly restart?: boolean;
  readonly cover?: CoverageCriterion;
  readonly maxLength?: number;
  /** The number of random behaviours. */
  readonly random?: number;
  readonly seed?: number;
  /** The number of steps in each random behaviour. */
  readonly length?: number;
  /** Whether to search the program's own states. */
  readonly snapshot?: boolean;
  readonly maxStates?: number;
  /** The file of a counterexample to replay. */
  readonly replay?: string;
  /** Whether to test that disabled actions are rejected. */
  readonly refusals: boolean;
  readonly hiddenVariables?: readonly string[];
  readonly shrink: boolean;
  /** Response timeout, in seconds. */
  readonly timeout?: number;
  readonly json?: boolean;
  readonly junit?: string;
  readonly color: boolean;
}
