// TLC's output does not always name the violated check: a server names none, and TLC 2.18 names no temporal property. So
// Synod searches the states of TLC's counterexample itself, which also explains and confirms the violation.
import type { Engine } from '@synod/compiler';
import { type Job, type PhaseResults, runPhases } from '@synod/explorer/internal';
import { InputError, key, stateReader } from '@synod/tla';

/** The time that a replay gets even if `--timeout` has nearly passed. */
const minReplayMs = 10_000;

/** Evaluates only the assumptions. A server of TLC does not. */
export function checkAssumptions(job: Job): Promise<PhaseResults> {
  return searchWith(job, { init: () => {} });
}

/** Checks the model within the given states, as TLC printed them. Initial states are checked in any case. */
export function replay(job: Job, states: readonly string[]): Promise<PhaseResults> {
  const { engine } = job.model;
  const read = stateReader(engine.variables);
  const representative = new Int32Array(engine.width);
  // With SYMMETRY or VIEW, TLC may print another state of the same class.
  const classOf = (words: Int32Array, at: number): string => {
    representative.set(words.subarray(at, at + engine.width));
    engine.representative?.(words, at, representative, 0);
    return key(engine.view?.(representative, 0) ?? engine.decode(representative, 0));
  };
  const classes = states.flatMap((text) => {
    try {
      return engine.encode(read(text)) ? [classOf(engine.successor.slice(), 0)] : [];
    } catch (error) {
      // The last state of a trace that ends in an error may be incomplete.
      if (error instanceof InputError) return [];
      throw error;
    }
  });
  const onTrace = new Set(classes);
  const constraint = {
    name: "TLC's counterexample",
    holds: (words: Int32Array, at: number) => onTrace.has(classOf(words, at)),
  };
  const deadline = job.deadline && Math.max(job.deadline, performance.now() + minReplayMs);
  return searchWith({ ...job, deadline }, { constraints: [...engine.constraints, constraint] });
}

function searchWith(job: Job, changes: Partial<Engine>): Promise<PhaseResults> {
  // The memoizing engine would not have the changes.
  const { forSearch: _, ...plain } = job.model.engine;
  return runPhases({
    ...job,
    model: { ...job.model, engine: { ...plain, ...changes, possibilities: undefined } },
    config: { ...job.config, postconditions: [] },
    options: { signal: job.options.signal, workers: 1 },
  });
}
