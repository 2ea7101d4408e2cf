import { readExecution } from '@synod/conformance/browser';
import { checkRun, observedPaxosLoader } from '@synod/validate/internal';
import { filesOf, pathsIn, textOf } from '../content.js';
import { load } from '../model.js';

export const acceptorNames = (count: number): readonly string[] =>
  Object.freeze(Array.from({ length: count }, (_, index) => `a${index + 1}`));

/** Why a run fails, and the number of its steps that show it. */
export interface Failure {
  readonly message: string;
  readonly steps: number;
  /** The line of the answer file, if that threw. */
  readonly line?: number | undefined;
}

let kit: Promise<ReturnType<typeof observedPaxosLoader>> | undefined;

/** A simulated run: its steps in English, and its trace for the Paxos kit. */
export class RunLog {
  readonly steps: string[] = [];
  /** Each line of the trace, with the number of its step. A retransmission adds none. */
  readonly #lines = new Map<string, number>();

  constructor(acceptors: readonly string[]) {
    this.#lines.set(
      JSON.stringify({ trace: 1, spec: 'ObservedPaxos', constants: { Acceptor: acceptors } }),
      0,
    );
  }

  /** Adds a line to the current step, which is the last of `steps`. */
  record(action: string, params: object): void {
    const line = JSON.stringify({ action, params });
    if (!this.#lines.has(line)) this.#lines.set(line, this.steps.length);
  }

  /** Says more about the current step. */
  add(text: string): void {
    this.steps.push(`${this.steps.pop()}, ${text}`);
  }

  get trace(): string {
    return `${[...this.#lines.keys()].join('\n')}\n`;
  }

  /** Checks the trace as `synod check` does. */
  async violation(): Promise<Failure | undefined> {
    if (this.#lines.size === 1) return undefined;
    kit ??= load({
      root: 'ObservedPaxosTrace',
      files: filesOf(...pathsIn('kit')),
      cfg: textOf('kit/ObservedPaxosTrace.cfg'),
    }).then(({ modules, config }) => observedPaxosLoader(modules, config));
    const file = 'run.ndjson';
    const source = { file, chunks: [this.trace], rawParameters: true };
    const trace = await readExecution(source);
    const report = checkRun({ trace, logs: [[file]] }, { loadModel: await kit, search: {} });
    if (report.verdict === 'conforms') return undefined;
    const { first, rule, prefixes = [] } = report.divergence ?? {};
    if (first?.line === undefined || rule === undefined)
      return { message: `The Paxos kit cannot check this run: ${report.reason}`, steps: this.steps.length };
    // Any further sentence is advice on logging, which the host does for the learner.
    const [reason] = prefixes[0]?.next[0]?.message.split('. ') ?? [];
    return {
      message: `${reason}.\nThe Paxos kit reports ${rule.name}: ${rule.requirement}.`,
      steps: [...this.#lines.values()][first.line - 1] ?? this.steps.length,
    };
  }
}
