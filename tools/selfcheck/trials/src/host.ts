/** Reports the current activity. */
export type Progress = (activity: string) => void;

/** The exit status of a process. */
export interface Exit {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
}

/** A child process that runs a node or a member. */
export interface Child {
  readonly id: string;
  readonly pid: number | undefined;
  /** Resolves when the process accepts connections. */
  readonly ready: Promise<void>;
  readonly exited: Promise<Exit>;
  /** Returns the process's last output on standard error. */
  readonly lastWords: () => string;
  readonly signal: (signal: NodeJS.Signals) => void;
  /** Writes a line of JSON to the process's standard input. */
  readonly tell: (message: unknown) => void;
  /** Called with each line of the process's standard output. */
  onSaid: (line: string) => void;
}

/**
 * A crash point: the node kills itself at occurrence number `times` of `moment`. The moment is just after a write-ahead
 * log sync (`ledger`), after writing trace events (`trace`), or after sending a message (`send`).
 */
export interface CrashPoint {
  readonly moment: 'ledger' | 'trace' | 'send';
  readonly times: number;
}

/** A cluster of single-decree Paxos nodes. */
export interface SingleDecreeCluster {
  readonly name: string;
  /** The path of the configuration file. */
  readonly config: string;
  readonly ids: readonly string[];
  readonly addresses: Readonly<Record<string, { readonly host: string; readonly port: number }>>;
  readonly start: (id: string, crashPoint?: CrashPoint) => Child;
}

/** The result of validating traces against their specification. */
export interface CheckedTrace {
  readonly events: number;
  /** The highest ballot, if known. */
  readonly ballots?: number | undefined;
  readonly seconds: number;
  /** The failure message, or undefined if the traces conform. */
  readonly failure: string | undefined;
}

/** The parts of the CLI that the fault-injection tests use, so that they run and check the same code as users do. */
export interface FaultTestHost {
  /** Finds unused ports on this machine. */
  readonly freePorts: (count: number) => Promise<readonly number[]>;
  /**
   * Starts a child process that exits when this process does.
   *
   * @param entry the script, which receives the options as JSON
   */
  readonly startProcess: (entry: URL, options: { readonly id: string }) => Child;
  /** Asks processes to stop, and kills those that do not. */
  readonly stopChildren: (children: readonly Child[]) => Promise<void>;
  /** Writes the configuration of a single-decree cluster to a directory, without starting the nodes. */
  readonly valueNodes: (dir: string, count: number, timing: object) => Promise<SingleDecreeCluster>;
  /**
   * Adds a member back to the cluster after it has lost its disk.
   *
   * @param timeout in milliseconds
   */
  readonly replaceMember: (addresses: readonly string[], id: string, timeout: number) => Promise<void>;
  /** Returns a function that validates a single-decree trace against Paxos.tla. */
  readonly valuesJudge: () => Promise<(file: string) => Promise<CheckedTrace>>;
  /** Validates the traces of all members against ReplicatedLog.tla, as `synod validate --together` does. */
  readonly judgeLog: (files: readonly string[]) => Promise<CheckedTrace>;
  /** Formats a plain-text table. */
  readonly table: (headings: readonly string[], rows: readonly (readonly string[])[]) => string;
}
