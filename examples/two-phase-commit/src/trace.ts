import { appendFileSync, writeFileSync } from 'node:fs';

/** A vector clock: the number of known steps of each process. */
export type Clock = Readonly<Record<string, number>>;

/**
 * A step of the specification: its action and parameters, and the part of the next state that the process can observe.
 */
export interface Step {
  readonly action: string;
  readonly params?: Readonly<Record<string, string>>;
  readonly state: Readonly<Record<string, unknown>>;
  readonly derived?: Readonly<Record<string, unknown>>;
}

/** Records the steps of one process. */
export interface Tracer {
  /** Records a step. Call it before sending any message that results from the step. */
  readonly step: (step: Step) => void;
  /** The clock to attach to each outgoing message. */
  readonly clock: () => Clock;
  /** Merges the clock of a received message into this process's clock. */
  readonly mergeClock: (clock: Clock) => void;
}

/** Writes a separate file for one process. Vector clocks give the causal order across files. */
export function processTracer(file: string, process: string): Tracer {
  writeFileSync(file, line({ trace: 1, spec: 'TwoPhase', model: 'MCTwoPhase', order: 'causal' }));
  let clock: Clock = {};
  let seq = 0;
  return {
    step(step) {
      clock = { ...clock, [process]: seq + 1 };
      appendFileSync(file, line({ process, seq, clock, ...step }));
      seq++;
    },
    clock: () => clock,
    mergeClock(other) {
      const current = clock;
      const names = [...Object.keys(current), ...Object.keys(other)];
      clock = Object.fromEntries(names.map((name) => [name, Math.max(current[name] ?? 0, other[name] ?? 0)]));
    },
  };
}

/** Writes one file for all actors, in the order of their steps. The actors must share a thread. */
export function sharedTracer(file: string): (process: string) => Tracer {
  writeFileSync(file, line({ trace: 1, spec: 'TwoPhase', model: 'MCTwoPhase' }));
  return (process) => ({
    step: (step) => appendFileSync(file, line({ process, ...step })),
    clock: () => ({}),
    mergeClock: () => {},
  });
}

function line(value: unknown): string {
  return `${JSON.stringify(value)}\n`;
}
