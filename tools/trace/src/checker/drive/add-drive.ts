import type { Option } from 'commander';
import { type Add, addSpecification, atLeastOne, described } from '../../terminal/command-parts.js';
import { covers } from '../generate/generate-options.js';
import type { DriveCommandOptions } from './drive-options.js';

const some = (option: Option): Option => option.argParser(atLeastOne);

export const addDrive: Add = described(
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
    (await import('./drive-command.js')).driveCommand(project, command, { ...options, color }),
  { cover: (option) => option.choices(covers), 'max-length': some, random: some, length: some },
  addSpecification,
);
