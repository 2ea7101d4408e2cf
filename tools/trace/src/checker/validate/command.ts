import { addSpecification, type CommandDefinition, defineCommand } from '../../terminal/define-command.js';

/** The engines that can judge an execution. */
export const engines = ['graph', 'model', 'spec', 'tlc', 'window'] as const;

export type Engine = (typeof engines)[number];

/** The options of `synod validate`. */
export interface ValidateOptions {
  readonly model?: string;
  readonly graph?: string;
  readonly engine?: Engine;
  /** The module of such a graph, or the one that is compiled, and its cfg file. */
  readonly spec?: string;
  readonly cfg?: string;
  /** Another name of `cfg`. */
  readonly config?: string;
  /** Folders and archives with modules that are not beside it. */
  readonly library?: readonly string[];
  /** TLC's own output of the run that wrote the graph. */
  readonly log?: string;
  /** The variables of a graph that does not name them. */
  readonly variables?: string;
  /** A mapping from the lines of a log to events. */
  readonly map?: string;
  readonly together?: boolean;
  readonly follow?: boolean;
  /** Whether nothing of a bundled model is taken over from earlier runs. */
  readonly fresh?: boolean;
  readonly strict?: boolean;
  /** Undefined: violations are warnings. */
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
