import { EvaluationError, formatError, parseConfig, type TlaValue } from '@synod/tla';
import { compileModel } from '../../src/compile.js';
import type { Engine } from '../../src/engine.js';
import type { EngineHeap } from '../../src/engine-heap.js';
import { heapOf } from '../../src/engine-internals.js';
import { withSuccessorQuery } from '../../src/plan/query/operators.js';
import { loadModules } from '../../src/resolve/load-modules.js';

/** Takes given steps of a specification, as trace validation does. */
export class Follower {
  engine: Engine;
  state: Int32Array;

  constructor(engine: Engine) {
    engine.init(() => undefined);
    this.engine = engine;
    this.state = engine.successor.slice();
  }

  get heap(): EngineHeap {
    return heapOf(this.engine) as EngineHeap;
  }

  /** The distinct successors, in order. */
  successors(name: string, values: readonly TlaValue[]): readonly Int32Array[] {
    const { engine, state } = this;
    const action = engine.actions.findIndex((candidate) => candidate.name === name);
    if (action < 0) throw new Error(`there is no action ${name}`);
    const parameters = values.map((value) => ({ values: [value], partial: false }));
    const found = new Map<string, Int32Array>();
    withSuccessorQuery({ action, parameters, after: [] }, () =>
      engine.next(state, 0, () => void found.set(engine.successor.join(), engine.successor.slice())),
    );
    return [...found.values()];
  }

  renewEngine(): void {
    const previous = this.heap;
    this.engine = previous.createEngine();
    this.state = this.heap.copyState(previous, this.state);
  }
}

/** @param memo false for the plain evaluator, which has neither trees nor views */
export async function follow(units: string, cfg: string, memo: boolean = true): Promise<Follower> {
  const text = `---- MODULE T ----\nEXTENDS Integers, Sequences, FiniteSets, TLC\n${units}\n====`;
  const modules = await loadModules('T', (name) => Promise.resolve(name === 'T' ? text : undefined));
  const config = parseConfig(`INIT Init NEXT Next ${cfg}`, 'T.cfg');
  return new Follower(
    compileModel({ modules, root: 'T', config, labels: true, asked: new Map(), memo }).engine,
  );
}

/** A result, or the error with its location. */
export function outcome(evaluate: () => string): string {
  try {
    return evaluate();
  } catch (error) {
    if (error instanceof EvaluationError) return `error: ${formatError(error)}`;
    throw error;
  }
}
