import { EvaluationError, InputError, parseConfig } from '@synod/tla';
import { expect } from 'vitest';
import { compileModel } from '../../src/compile.js';
import { InPlaceEngine, type InPlaceState } from '../../src/in-place/engine.js';
import type { JsonEvent } from '../../src/in-place/step.js';
import { loadModules } from '../../src/resolve/load-modules.js';
import type { Model } from '../differential/model.js';
import { Follower } from '../incremental/follower.js';

export function modelOf(units: string, cfg = ''): Model {
  const text = `---- MODULE T ----\nEXTENDS Integers, Sequences, FiniteSets, TLC, Bags\n${units}\n====`;
  return { root: 'T', texts: { T: text }, cfg: `INIT Init NEXT Next ${cfg}` };
}

export function orFailure<T>(evaluate: () => T): T | undefined {
  try {
    return evaluate();
  } catch (error) {
    if (error instanceof EvaluationError || error instanceof InputError) return undefined;
    throw error;
  }
}

/** The plain evaluator and the in-place engine, in the same state. */
export async function pairOf({ root, texts, cfg }: Model, maxSmallSize: number) {
  const modules = await loadModules(root, async (name) => texts[name]);
  const config = parseConfig(cfg);
  const { engine, lowered } = compileModel({
    modules,
    root,
    config,
    labels: true,
    asked: new Map(),
    memo: false,
  });
  const plain = new Follower(engine);
  const inPlace = new InPlaceEngine(lowered, {
    names: { action: (name) => name, operator: (name) => name },
    modelValue: (name) => Symbol.for(name),
    knownValue: () => undefined,
    maxSmallSize,
    labels: [],
    maxLabels: 0,
  });
  const decode = () => inPlace.decode({ heap: plain.heap, words: plain.state });
  let state = decode();
  const run = (event: Partial<JsonEvent>, from = state) => {
    const invariants = engine.invariants.map(({ name }) => name);
    return (
      from &&
      inPlace.run(from, [{ isStep: true, ...event } as JsonEvent], {
        invariants,
        hasExcluded: true,
        allowsEmptyObject: false,
      })
    );
  };
  const counts = { accepted: 0, rejected: 0, needless: 0 };
  return {
    plain,
    inPlace,
    counts,
    run,
    /** @param expected undefined if the event must not be accepted */
    compare(event: Partial<JsonEvent>, expected: Int32Array | undefined, message: string) {
      inPlace.credit = 1e6;
      const actual = run(event);
      counts[actual ? 'accepted' : expected ? 'needless' : 'rejected'] += 1;
      const words = actual?.encode(plain.heap).words;
      if (words && words.join() !== expected?.join())
        expect(engine.decode(words, 0), message).toEqual(expected && engine.decode(expected, 0));
      return actual;
    },
    /** Without an in-place state, this is a hand-over. */
    moveTo(words: Int32Array, next: InPlaceState | undefined) {
      plain.state = words;
      state = next ?? decode();
    },
  };
}
