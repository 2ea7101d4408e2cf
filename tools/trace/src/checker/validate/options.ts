import { type RemarkOptions } from '@synod/checklist/internal';
import type { Shard } from '@synod/validate/internal';
import type { LeftOutOption } from '../../terminal/left-out.js';

/** The trace validation engines. */
export const traceEngines = ['graph', 'model', 'spec', 'tlc', 'window'] as const;

/** The options for traces. */
export interface ValidateOptions extends RemarkOptions, LeftOutOption {
  readonly model?: string;
  readonly graph?: string;
  readonly engine?: (typeof traceEngines)[number];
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
  readonly separately?: boolean;
  /** Treat the files of each directory as one execution. */
  readonly perDirectory?: boolean;
  readonly models?: readonly string[] | false;
  readonly shard?: Shard;
  readonly follow?: boolean;
  /** Ignore cached data for a bundled model. */
  readonly fresh?: boolean;
  /** False with `--no-invariants`. */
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
