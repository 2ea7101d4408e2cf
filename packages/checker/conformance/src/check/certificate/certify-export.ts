import { IntList, labelKey, TupleTable } from '@synod/spec';
import { type Chunks, key, readDotValues } from '@synod/tla';
import { createLabelReader } from '../../graph/graph-labels.js';
import type { TlcExportSource } from '../../read-export.js';
import { Certifier, type GraphCertificate } from './certificate.js';

/** A TLC export to certify. */
export interface CertifiedSource extends Pick<TlcExportSource, 'variables' | 'labels' | 'counts'> {
  /** The graph, as `-dump dot,actionlabels` writes it. */
  readonly steps: {
    /** Opens the file. It is read again if some state's transitions are far apart in it. */
    readonly open: () => Chunks;
    readonly file: string;
  };
}

/** Options for `certifyExport`. */
export interface CertifyExportOptions {
  /** The maximum number of lines between two transitions of one state before the file needs a second pass. */
  readonly window?: number;
}

/**
 * Computes the certificate of a TLC export while streaming it. It stores about 100 bytes per state and only the most
 * recent transitions, so the graph may be larger than memory.
 *
 * @throws InputError if the file is truncated or belongs to another model
 */
export async function certifyExport(
  source: CertifiedSource,
  { window = 1 << 16 }: CertifyExportOptions = {},
): Promise<GraphCertificate> {
  const scattered = new Set<number>();
  for (;;) {
    const { certificate, reopened } = await readOnce(source, { window, scattered });
    if (reopened.size === 0) return certificate;
    // State IDs are the same in every pass and `scattered` only grows, so this loop terminates.
    for (const state of reopened) scattered.add(state);
  }
}

interface PassOptions {
  readonly window: number;
  readonly scattered: ReadonlySet<number>;
}

async function readOnce(
  { variables, labels, counts, steps: { open, file } }: CertifiedSource,
  pass: PassOptions,
): Promise<{ readonly certificate: GraphCertificate; readonly reopened: ReadonlySet<number> }> {
  const certifier = new Certifier(variables);
  const reader = createLabelReader(labels, file);
  const texts: string[] = [];
  const numberOf = (text: string | undefined): number => {
    const number = reader.number(text);
    const { action, parameters } = reader.meaning(text);
    texts[number] ??= labelKey(action, parameters);
    return number;
  };
  const labelOf = (number: number): string => texts[number] as string;
  // Transitions that are emitted before their target states have been read.
  const [from, by, to] = [new IntList(), new IntList(), new IntList()];
  const steps = new TransitionDeduplicator({
    ...pass,
    step(source, label, target) {
      if (certifier.has(source) && certifier.has(target)) {
        certifier.step(source, labelOf(label), target);
        return;
      }
      from.push(source);
      by.push(label);
      to.push(target);
    },
  });
  await readDotValues(
    open(),
    {
      node: (node, values, initial) => certifier.state(node, values.map(key), initial),
      edge(source, target, text, kind) {
        if (kind === 'step') steps.add(source, numberOf(text), target);
      },
    },
    { file, counts, variables },
  );
  steps.finish();
  for (let i = 0; i < from.length; i++) certifier.step(from.at(i), labelOf(by.at(i)), to.at(i));
  return { certificate: certifier.certificate(), reopened: steps.reopened };
}

export interface DeduplicatorOptions {
  /** A state is closed after this many lines without a transition from it. */
  readonly window: number;
  /** States that stay open until the end of the input. */
  readonly scattered: ReadonlySet<number>;
  /** Called once per distinct transition. */
  readonly step: (from: number, label: number, to: number) => void;
}

const active = 1;
const closed = 2;

/**
 * Removes duplicate transitions from a stream in bounded memory. TLC writes the transitions of one state consecutively,
 * or close together with several workers. That assumption is checked: a state that gets a transition after it was
 * closed is added to `reopened`.
 */
export class TransitionDeduplicator {
  /** If this is not empty, the output is invalid: read the input again with these states in `scattered`. */
  readonly reopened: Set<number> = new Set();
  readonly #options: DeduplicatorOptions;
  /** Transitions of the states seen in the current window. */
  #young = new TupleTable(3);
  /** Transitions of the states seen in the previous window. */
  #old = new TupleTable(3);
  readonly #scattered = new TupleTable(3);
  readonly #tuple = new Int32Array(3);
  #flags = new Uint8Array(1024);
  #lines = 0;

  constructor(options: DeduplicatorOptions) {
    this.#options = options;
  }

  /** Adds a transition, which may be a duplicate. */
  add(from: number, label: number, to: number): void {
    const flags = this.#flagsOf(from);
    if ((flags & closed) !== 0) {
      this.reopened.add(from);
      return;
    }
    const { window, scattered } = this.#options;
    const tuple = this.#set(from, label, to);
    if (scattered.has(from)) {
      this.#scattered.add(tuple);
      return;
    }
    this.#flags[from] = flags | active;
    if (this.#old.find(tuple) < 0) this.#young.add(tuple);
    if (++this.#lines === window) this.#rotate();
  }

  /** Emits the remaining transitions. */
  finish(): void {
    for (const steps of [this.#old, this.#young, this.#scattered]) {
      for (let row = 0; row < steps.size; row++) this.#emit(steps, row);
    }
  }

  /** Closes the states that were inactive in this window. Transitions of the others may still be repeated. */
  #rotate(): void {
    const [old, young] = [this.#old, this.#young];
    for (let row = 0; row < old.size; row++) {
      const from = old.at(row, 0);
      if (((this.#flags[from] as number) & active) !== 0) {
        young.add(this.#set(from, old.at(row, 1), old.at(row, 2)));
      } else {
        this.#flags[from] = closed;
        this.#emit(old, row);
      }
    }
    // Every active state now has a transition in `young`, because those in `old` were just moved there.
    for (let row = 0; row < young.size; row++) this.#flags[young.at(row, 0)] = 0;
    this.#old = young;
    this.#young = new TupleTable(3);
    this.#lines = 0;
  }

  #emit(steps: TupleTable, row: number): void {
    this.#options.step(steps.at(row, 0), steps.at(row, 1), steps.at(row, 2));
  }

  #set(from: number, label: number, to: number): Int32Array {
    this.#tuple[0] = from;
    this.#tuple[1] = label;
    this.#tuple[2] = to;
    return this.#tuple;
  }

  #flagsOf(state: number): number {
    if (state >= this.#flags.length) {
      const larger = new Uint8Array(Math.max(state + 1, this.#flags.length * 2));
      larger.set(this.#flags);
      this.#flags = larger;
    }
    return this.#flags[state] as number;
  }
}
