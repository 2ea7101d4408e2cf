import { EvaluationError, key, type TlaValue } from '@synod/tla';
import type { Engine } from '../../src/engine.js';
import type { CheckOptions } from '../../src/search/checks.js';
import { exploreEngine } from '../../src/search/explore.js';
import { stateKeys } from '../../src/search/state-keys.js';
import { resultOfError } from './result.js';
import { summarizeEnding } from './summary.js';
import { type Behaviour, type Edge, endingText, type Verdict } from './verdict.js';

/** The behaviour of a specification according to an engine, explored in TLC's order. */
export async function engineVerdict(engine: Engine): Promise<Verdict> {
  try {
    const recording = behaviourOf(engine);
    const outcome = await searchOutcome(engine, {});
    const unchecked = await searchOutcome(engine, { invariants: false, properties: false, deadlock: false });
    if (!('ending' in outcome)) return outcome;
    if (!('ending' in unchecked)) return unchecked;
    return { ...recording, ending: outcome.ending, counts: unchecked.ending.replace('complete, ', '') };
  } catch (error) {
    if (error instanceof EvaluationError) return resultOfError(error) as Verdict;
    throw error;
  }
}

/** The outcome of a search. */
export async function searchOutcome(
  engine: Engine,
  check: CheckOptions,
): Promise<Exclude<Verdict, Behaviour>> {
  const explored = await exploreEngine(engine, { check });
  const { ending, uncounted, distinct, depth } = explored;
  if (ending.type === 'error') return resultOfError(ending.error) as Exclude<Verdict, Behaviour>;
  const generated = uncounted === undefined ? explored.generated : undefined;
  return {
    ending: endingText(
      ending.type === 'complete'
        ? { ending: 'complete', generated, distinct, depth }
        : summarizeEnding(ending),
    ),
  };
}

/** The states and steps that have been generated so far. */
interface Recording {
  readonly initial: string[];
  readonly steps: string[];
  readonly states: Set<string>;
  readonly edges: Edge[];
  /** The distinct states, by key. */
  readonly distinctStates: Map<string, Int32Array>;
}

function behaviourOf(engine: Engine): Omit<Behaviour, 'ending' | 'counts'> {
  const recording: Recording = {
    initial: [],
    steps: [],
    states: new Set(),
    edges: [],
    distinctStates: new Map(),
  };
  const decode = (words: Int32Array): readonly TlaValue[] => engine.decode(words, 0);
  const keyOf = keyFormatter(engine);
  engine.init(() => {
    const words = engine.successor.slice();
    recording.initial.push(key([decode(words)]));
    record(engine, keyOf(words), words, recording);
  });
  for (const from of recording.distinctStates.values()) {
    engine.next(from, 0, (number) => {
      const to = engine.successor.slice();
      const allowed = engine.properties.every(({ step }) => step === undefined || step(from, 0, to, 0));
      const { action, parameters } = engine.label(number);
      const text = key([decode(from), decode(to), allowed, action, parameters]);
      const target = record(engine, keyOf(to), to, recording, from);
      recording.steps.push(text);
      if (target !== undefined)
        recording.edges.push({ endpoints: `${key(decode(from))} ${key(decode(target))}`, action });
    });
  }
  return {
    initial: recording.initial.toSorted(),
    steps: recording.steps.toSorted(),
    states: [...recording.states].toSorted(),
    distinctStates: [...recording.distinctStates.values()].map((words) => key(decode(words))).toSorted(),
    edges: recording.edges,
  };
}

/** Returns a function that formats a state's key. */
function keyFormatter(engine: Engine): (words: Int32Array) => string {
  const { layout, write } = stateKeys(engine);
  const target = new Int32Array(layout.keyWidth);
  return (words) => {
    if (write === undefined) return words.join(' ');
    write(words, 0, target, 0);
    return target.join(' ');
  };
}

/** Records a generated state. Returns the first state with the same key, or undefined if a constraint excludes it. */
function record(
  engine: Engine,
  stateKey: string,
  words: Int32Array,
  recording: Recording,
  from?: Int32Array,
): Int32Array | undefined {
  const satisfiesConstraints =
    engine.constraints.every(({ holds }) => holds(words, 0)) &&
    (from === undefined || engine.actionConstraints.every(({ holds }) => holds(from, 0, words, 0)));
  const existing = satisfiesConstraints ? recording.distinctStates.get(stateKey) : undefined;
  if (existing !== undefined) return existing;
  if (satisfiesConstraints) recording.distinctStates.set(stateKey, words);
  const invariants = engine.invariants.map(({ holds }) => holds(words, 0));
  recording.states.add(key([engine.decode(words, 0), ...invariants]));
  return satisfiesConstraints ? words : undefined;
}
