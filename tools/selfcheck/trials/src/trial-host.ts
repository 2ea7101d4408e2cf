/** Says what is being done. */
export type Progress = (doing: string) => void;

/** How a process ended. */
export interface Exit {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
}

/** A node or a member in a process of its own. */
export interface Child {
  readonly id: string;
  readonly pid: number | undefined;
  /** Resolves when it can be reached. */
  readonly ready: Promise<void>;
  readonly exited: Promise<Exit>;
  /** The last that it said on standard error. */
  readonly lastWords: () => string;
  readonly signal: (signal: NodeJS.Signals) => void;
  /** Writes a line of JSON to its standard input. */
  readonly tell: (message: unknown) => void;
  /** Is given what it says on standard output, a line at a time. */
  onSaid: (line: string) => void;
}

/** A moment at which a node kills itself, when it has come to it so many times. */
export interface DieAfter {
  readonly moment: 'ledger' | 'trace' | 'send';
  readonly times: number;
}

/** Nodes that choose single values. */
export interface ValueNodes {
  readonly name: string;
  /** The file with their configuration. */
  readonly config: string;
  readonly ids: readonly string[];
  readonly addresses: Readonly<Record<string, { readonly host: string; readonly port: number }>>;
  readonly start: (id: string, dieAfter?: DieAfter) => Child;
}

/** The result of comparing traces with their specification. */
export interface JudgedTrace {
  readonly events: number;
  /** The highest ballot, where that is known. */
  readonly ballots?: number | undefined;
  readonly seconds: number;
  /** A sentence, unless they conform. */
  readonly failure: string | undefined;
}

/** The parts of the command line that trials use: they try what users run, and judge it as users do. */
export interface TrialHost {
  /** Ports of this machine that nobody listens at. */
  readonly freePorts: (count: number) => Promise<readonly number[]>;
  /** Starts a process that ends when this one does. @param entry its program, which gets the options as JSON */
  readonly startProcess: (entry: URL, options: { readonly id: string }) => Child;
  /** Tells processes to stop, and kills those that do not. */
  readonly stopChildren: (children: readonly Child[]) => Promise<void>;
  /** Writes the configuration of nodes into a folder. None of them runs yet. */
  readonly valueNodes: (folder: string, count: number, timing: object) => Promise<ValueNodes>;
  /** Gives a member that has lost its disk its place again. @param timeout in milliseconds */
  readonly replaceMember: (addresses: readonly string[], id: string, timeout: number) => Promise<void>;
  /** Compares traces of single values with Paxos.tla. */
  readonly valuesJudge: () => Promise<(file: string) => Promise<JudgedTrace>>;
  /** Compares the traces of all members with ReplicatedLog.tla, as `synod validate --together` does. */
  readonly judgeLog: (files: readonly string[]) => Promise<JudgedTrace>;
  readonly table: (heads: readonly string[], rows: readonly (readonly string[])[]) => string;
}
