import type { ExportedOperator, SearchStatistics } from '@synod/tla/node';
import type { ActionInstance } from '@synod/tla/node/internal';

/** Describes what to export. All names and parameters are TLA+ text. */
export interface ExportPlan {
  /** The model's name: `MCPaxosTiny` for `MCPaxosTiny.tla` and `MCPaxosTiny.cfg`. */
  readonly model: string;
  /** The directory of the model's files and the modules that they use. */
  readonly specsFolder: string;
  /** The path of the cfg file. Default: the model's name with `.cfg`, in `specsFolder`. */
  readonly cfg?: string;
  /** The module that the model checks, such as `Paxos`. */
  readonly module: string;
  /** The variables, in the order in which to write states. */
  readonly variables: readonly string[];
  /** The initial predicate, if the cfg does not name one. Default: `Init`. Likewise, `next` defaults to `Next`. */
  readonly init?: string;
  readonly next?: string;
  /** The action instances: every action with every combination of arguments. Their disjunction must equal Next. */
  readonly instances: readonly ExportedInstance[];
  readonly operators: readonly ExportedOperator[];
  /**
   * The statistics that TLC must report, if known. As in TLC, `generated` includes initial states. If omitted, the
   * export run must report the same statistics as the model-checking run that precedes it. If there is no such run
   * either, the consumer of the export must verify that the instances cover all of Next.
   */
  readonly expected?: SearchStatistics;
}

/** An action instance to export. */
export interface ExportedInstance extends ActionInstance {
  /** Its TLA+ formula. Default: the action applied to the parameters. */
  readonly formula?: string;
}
