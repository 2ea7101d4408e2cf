import { addSpecification, type CommandDefinition, defineCommand } from '../../terminal/define-command.js';

/** The trace validation engines. */
export const engines = ['graph', 'model', 'spec', 'tlc', 'window'] as const;

export type Engine = (typeof engines)[number];

/** Options of `synod validate`. */
export interface ValidateOptions {
  readonly model?: string;
  readonly graph?: string;
  readonly engine?: Engine;
  /** The module that `graph` was exported from, or the module to compile. */
  readonly spec?: string;
  readonly cfg?: string;
  /** Alias of `cfg`. */
  readonly config?: string;
  /** Additional directories and archives to search for modules. */
  readonly library?: readonly string[];
  /** TLC's console output from the run that exported the graph. */
  readonly log?: string;
  /** Comma-separated variable names, for a graph that does not include them. */
  readonly variables?: string;
  /** A mapping file that converts application log lines to events. */
  readonly map?: string;
  readonly together?: boolean;
  readonly follow?: boolean;
  /** Ignore cached data for a bundled model. */
  readonly fresh?: boolean;
  readonly strict?: boolean;
  /** If undefined, invariant violations are only warnings. */
  readonly invariants?: boolean;
  readonly ballots?: number;
  readonly maxFrontier?: number;
  /** In seconds. */
  readonly timeout?: number;
  readonly suggestHidden?: boolean;
  readonly shrink?: boolean;
  readonly json?: boolean;
  readonly junit?: string;
  readonly html?: string;
  readonly color: boolean;
}

export const addValidate: CommandDefinition = defineCommand(
  `
Checks what a program did: each step in its log (a trace) must be one that the specification allows. Exit code 0: all traces conform. 1: one diverges, and the report says where and why. 2: it could not find out, and says why.
<trace...>           logs with a line of JSON for each step, and error traces in ITF or in the JSON of TLC; folders of these; - for standard input
--engine <engine>    who checks: an export of TLC (graph), the code written from the specification (model), the compiled specification (spec), TLC (tlc), or, for the replicated log, its rules applied to the slots in use (window). Without this option synod chooses
--map <file>         for logs in another format: a mapping file, which says which lines are which steps
--together           all files are logs of one run, such as one for each process
--follow             go on while the log is written, until it diverges or you press Ctrl-C
--strict             exit code 2 if something was left out or could not be compared
--invariants         exit code 1 if an invariant of the cfg file is violated along a trace, and 2 if that cannot be decided (default: warn)
--no-invariants      do not evaluate invariants
--ballots <n>        with --engine model: the highest ballot (round of voting) that is allowed
--max-frontier <n>   give up when more than n states are possible at once
--timeout <seconds>  give up after this time
--suggest-hidden     find out whether a missing line would explain why a trace diverges
--shrink             find a shortest part of the trace that diverges for the same reason
--json               print the result as JSON
--junit <file>       write a report for CI servers (JUnit XML)
--html <file>        write a page that shows where traces diverge
synod validate synod/trace.ndjson --spec synod/Tickets.tla
synod validate synod/trace.ndjson --spec synod/Tickets.tla --strict --invariants --html report.html`,
  async ({ project, color }, files: string[], options: Omit<ValidateOptions, 'color'>) =>
    (await import('./handler.js')).validateCommand(project, files, { ...options, color }),
  { engine: (option) => option.choices(engines) },
  addSpecification,
);
