import { type RemarkOptions } from '@synod/checklist/internal';
import {
  addSpecification,
  type CommandDefinition,
  defineCheckingCommand,
} from '../../terminal/define-command.js';
import type { ValidateOptions } from '../validate/options.js';

/** Options of `synod coverage`. Options shared with `synod validate` have the same meaning. */
export interface CoverageOptions
  extends RemarkOptions,
    Pick<
      ValidateOptions,
      | 'model'
      | 'graph'
      | 'spec'
      | 'cfg'
      | 'config'
      | 'events'
      | 'constant'
      | 'tlcOutput'
      | 'variables'
      | 'map'
      | 'together'
      | 'separately'
      | 'perDirectory'
      | 'maxFrontier'
      | 'timeout'
      | 'json'
      | 'junit'
      | 'html'
      | 'color'
    > {
  /** Coverage reports from earlier runs. */
  readonly merge?: readonly string[];
  /** Coverage thresholds, in percent (0 to 100). */
  readonly minActions?: number;
  readonly minSteps?: number;
  readonly minStates?: number;
  /** Print the shortest behaviour for every uncovered transition, instead of truncating the list at about ten lines. */
  readonly all?: boolean;
  /** Output file for the JSON report. */
  readonly out?: string;
}

export const addCoverage: CommandDefinition = defineCheckingCommand(
  `
Measure how many of a specification's actions, transitions and states a set of traces covers. For the traces of a Raft library, list the situations that they reach. Exit codes: 0 all traces conform and all thresholds are met, 1 a trace diverges or violates an invariant or a safety property, or coverage is below a threshold, 2 inconclusive or error.
[trace...]               trace files or directories, as for "synod validate"
--map <file>             mapping file that converts log lines in another format to events
--together               treat the files as the traces of a single run, such as one per process
--separately             treat each file as a run of its own, even if the files may be one run
--per-directory          treat the files of each directory as one run, as --together does
--max-frontier <n>       give up on a trace when more than n states match its events so far
--timeout <seconds>      stop after this many seconds
--merge <report...>      merge in reports that earlier runs wrote with --out
--min-actions <percent>  exit with 1 if action coverage is below this threshold
--min-steps <percent>    exit with 1 if transition coverage is below this threshold
--min-states <percent>   exit with 1 if state coverage is below this threshold
--all                    show a shortest path to every uncovered transition, not only the first few
--json                   print the report as JSON
--out <file>             write the JSON report to this file
--junit <file>           write a JUnit XML report to this file
--html <file>            write an HTML report to this file
synod coverage synod/trace.ndjson --spec synod/Tickets.tla --min-actions 100`,
  async ({ project, color }, files: string[], options: Omit<CoverageOptions, 'color'>) =>
    (await import('./handler.js')).coverageCommand(project, files, { ...options, color }),
  {},
  addSpecification,
);
