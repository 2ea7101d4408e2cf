import type { Cover } from '@synod/conformance';
import type { Option } from 'commander';
import {
  addSpecification,
  type CommandDefinition,
  defineCommand,
  parsePositiveInteger,
} from '../../terminal/define-command.js';
import { covers } from '../generate/options.js';
import type { SpecificationOptions } from '../open/specification.js';

const positiveInteger = (option: Option): Option => option.argParser(parsePositiveInteger);

export const addDrive: CommandDefinition = defineCommand(
  `
Leads a program through the steps of a specification. It must take each step that is allowed, and refuse each that is not. Exit code 0: it does. 1: it does not, and the shortest way there is shown. 2: it could not find out, and says why.
[command...]         after --: the program and its arguments. It reads requests from standard input and answers each, in lines of JSON
--roles              instead of a program: the Paxos implementation that comes with synod
--restart            with --roles: crash its nodes before each step, and start them again
--cover <what>       lead the program through all actions, all states or all steps (default: steps)
--max-length <n>     let the program begin anew after n steps at most
--random <n>         take n random sequences of steps instead
--seed <n>           with --random: a number; the same number gives the same sequences
--length <n>         with --random: how many steps a sequence has (default: 40)
--no-refusals        do not ask for steps that are not allowed
--no-shrink          do not look for a shorter way to a failure
--timeout <seconds>  give up when an answer takes longer (default: 10)
--json               print the result as JSON
synod drive --spec synod/Tickets.tla -- ./your-program
synod drive --model MCPaxosTiny --roles --restart`,
  async ({ project, color }, command: string[], options: Omit<DriveCommandOptions, 'color'>) =>
    (await import('./handler.js')).driveCommand(project, command, { ...options, color }),
  {
    cover: (option) => option.choices(covers),
    'max-length': positiveInteger,
    random: positiveInteger,
    length: positiveInteger,
  },
  addSpecification,
);

/** Options of `synod drive`. */
export interface DriveCommandOptions extends SpecificationOptions {
  /** Test Synod's own Paxos roles instead of an external program. */
  readonly roles?: boolean;
  /** Crash and restart the roles before each step. */
  readonly restart?: boolean;
  readonly cover?: Cover;
  readonly maxLength?: number;
  /** The number of random behaviours. */
  readonly random?: number;
  readonly seed?: number;
  /** The number of steps in each random behaviour. */
  readonly length?: number;
  readonly refusals: boolean;
  readonly shrink: boolean;
  /** Response timeout, in seconds. */
  readonly timeout?: number;
  readonly json?: boolean;
  readonly color: boolean;
}
