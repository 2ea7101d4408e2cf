import { type RemarkOptions } from '@synod/checklist/internal';
import type { Shard } from '@synod/validate/internal';
import {
  addSpecification,
  type CommandDefinition,
  defineCheckingCommand,
  repeatable,
} from '../../terminal/define-command.js';
import type { OverriddenOption } from '../../terminal/overridden.js';

/** The trace validation engines. */
const engines = ['graph', 'model', 'spec', 'tlc', 'window'] as const;

/** Options of `synod validate`. */
export interface ValidateOptions extends RemarkOptions, OverriddenOption {
  readonly model?: string;
  readonly graph?: string;
  readonly engine?: (typeof engines)[number];
  /** The module that `graph` was exported from, or the module to compile. */
  readonly spec?: string;
  readonly constant?: readonly string[];
  readonly cfg?: string;
  /** Alias of `cfg`. */
  readonly config?: string;
  /** Additional directories and archives to search for modules. */
  readonly library?: readonly string[];
  readonly events?: readonly string[];
  /** TLC's console output from the run that exported the graph. */
  readonly tlcOutput?: string;
  /** Comma-separated variable names, for a graph that does not include them. */
  readonly variables?: string;
  /** A mapping file that converts application log lines to events. */
  readonly map?: string;
  /** Treat all files as parts of a single execution. */
  readonly together?: boolean;
  /** Treat the files of each directory as one execution. */
  readonly perDirectory?: boolean;
  readonly models?: readonly string[] | false;
  readonly shard?: Shard;
  readonly follow?: boolean;
  /** Ignore cached data for a bundled model. */
  readonly fresh?: boolean;
  readonly invariants?: boolean;
  readonly ballots?: number;
  readonly maxFrontier?: number;
  readonly exclude?: readonly string[];
  /** In seconds. */
  readonly timeout?: number;
  readonly suggestHidden?: boolean;
  readonly shrink?: boolean;
  readonly json?: boolean;
  readonly junit?: string;
  readonly html?: string;
  readonly color: boolean;
}

export const addValidate: CommandDefinition = defineCheckingCommand(
  `
Validate recorded traces against a specification: every event must be a step that the specification allows. Exit codes: 0 all traces conform, 1 a trace diverges (the report shows where and why), 2 inconclusive or error.
<trace...>           trace files (one JSON event per line, or an ITF or TLC JSON error trace), directories of them, or - for standard input
--engine <engine>    validate with a TLC export (graph), the TypeScript transcription (model), the compiled specification (spec), TLC (tlc), or the enabling conditions of ReplicatedLog.tla over a sliding window of slots (window); chosen automatically by default
--map <file>         mapping file that converts log lines in another format to events [common, selects]
--together           treat the inputs as one run: one trace per process, or a store's trace directory [common, selects]
--per-directory      treat the files of each directory as one run, as --together does [selects]
--models <path>      also check these modules, cfg files or directories, and take each trace's model from them; can be repeated
--no-models          as --models, but with none: check only the traces [selects]
--exclude <glob>     leave out the matching files and directories, such as '*Large.cfg'; can be repeated [common]
--shard <i/n>        check only the i-th of n parts of the files, such as 2/4, in one job of a CI matrix [common]
--follow             keep reading as the trace grows, until it diverges or you press Ctrl-C [selects, alone]
--no-invariants      do not evaluate invariants and safety properties
--ballots <n>        with --engine model: highest allowed ballot number
--max-frontier <n>   stop when more than n states match the trace so far
--timeout <seconds>  stop after this many seconds
--suggest-hidden     check whether a missing event would explain a divergence
--shrink             shrink a diverging trace to a minimal one that diverges for the same reason
--json               print the result as JSON
--junit <file>       write a JUnit XML report to this file
--html <file>        write an HTML report that shows where traces diverge
synod validate synod/trace.ndjson --spec synod/Tickets.tla
synod validate synod/trace.ndjson --spec synod/Tickets.tla --shrink --html report.html
synod validate --together traces --follow`,
  async ({ project, color }, files: string[], options: Omit<ValidateOptions, 'color'>) =>
    (await import('./handler.js')).validateCommand(project, files, { ...options, color }),
  { engine: (option) => option.choices(engines), exclude: repeatable },
  addSpecification,
);
