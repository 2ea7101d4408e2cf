import { addSpecification, type CommandDefinition, defineCommand } from '../../terminal/define-command.js';
import type { ValidateOptions } from '../validate/command.js';

/** Options of `synod coverage`. Options shared with `synod validate` have the same meaning. */
export interface CoverageOptions
  extends Pick<
    ValidateOptions,
    | 'model'
    | 'graph'
    | 'spec'
    | 'cfg'
    | 'config'
    | 'log'
    | 'variables'
    | 'map'
    | 'together'
    | 'maxFrontier'
    | 'timeout'
    | 'json'
    | 'html'
    | 'color'
  > {
  /** Coverage reports from earlier runs. */
  readonly merge?: readonly string[];
  /** Coverage thresholds, in percent (0 to 100). */
  readonly minActions?: number;
  readonly minSteps?: number;
  readonly minStates?: number;
  /** Print the shortest behaviour for every missing step, instead of about ten lines. */
  readonly all?: boolean;
  /** Output file for the JSON report. */
  readonly out?: string;
}

export const addCoverage: CommandDefinition = defineCommand(
  `
Counts how many actions, steps and states of a specification the logs of a program show. Exit code 1: a log diverges, or less was covered than you ask for. 2: it could not find out, and says why.
[trace...]               the logs, as "synod validate" takes them
--map <file>             for logs in another format: a mapping file, which says which lines are which steps
--together               all files are logs of one run, such as one for each process
--max-frontier <n>       give up on a log when more than n states are possible at once
--timeout <seconds>      give up after this time
--merge <report...>      add the reports of earlier runs, written with --out
--min-actions <percent>  exit code 1 if fewer actions were taken
--min-steps <percent>    exit code 1 if fewer steps were taken
--min-states <percent>   exit code 1 if fewer states were visited
--all                    show a way to each step that was not taken, not only to the first ones
--json                   print the report as JSON
--out <file>             write the report into this file as JSON
--html <file>            write a page that shows the report
synod coverage synod/trace.ndjson --spec synod/Tickets.tla --min-actions 100`,
  async ({ project, color }, files: string[], options: Omit<CoverageOptions, 'color'>) =>
    (await import('./handler.js')).coverageCommand(project, files, { ...options, color }),
  {},
  addSpecification,
);
