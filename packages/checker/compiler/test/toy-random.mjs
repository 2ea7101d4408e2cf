// An engine with random steps among a few thousand states, which worker threads can load. The seed selects one of
// nine scenarios (such as an error, a deadlock or an invariant violation) and the states that trigger it.
import { EvaluationError } from '@synod/tla';
import { tlcOperations } from '../dist/builtins/tlc.js';
import { warn } from '../dist/values/context.js';

const span = (line) => ({ file: 'Toy.tla', line, column: 1, endLine: 1, endColumn: 1, text: '' });
const stateAt = (states, from) => states[from] * 64 + states[from + 1];

export async function load({ seed, size = 3000 }) {
  const successor = new Int32Array(2);
  // A deterministic hash of the arguments, below about five million.
  const hashOf = (...numbers) => {
    let hash = seed;
    for (const number of numbers) {
      hash = Math.imul(hash ^ number, 0x9e3779b1);
      hash ^= hash >>> 15;
    }
    return (hash >>> 0) % 5_000_011;
  };
  const [scenario, faultyState] = [seed % 9, hashOf(1) % size];
  const emitState = (number, emit) => {
    successor[0] = number >> 6;
    successor[1] = number & 63;
    emit(-1);
  };
  const checksFor = (kind, holds) => (scenario === kind ? [{ name: `K${kind}`, holds }] : []);
  return {
    name: 'Random',
    variables: ['high', 'low'],
    actions: [],
    width: 2,
    successor,
    init(emit) {
      for (let i = 0; i < 5; i++) emitState(hashOf(2, i) % size, emit);
    },
    next(states, from, emit) {
      const state = stateAt(states, from);
      if (scenario === 1 && state === faultyState) throw new EvaluationError(`no step from ${faultyState}`);
      if (scenario === 2 && hashOf(3, state) % 200 === 0)
        warn(span(hashOf(3, state) % 7), () => `of ${state}`);
      const steps = scenario === 3 && hashOf(4, state) % 500 === 0 ? 0 : 1 + (hashOf(5, state) % 4);
      // Successors are nearby, so that there are many levels.
      for (let i = 0; i < steps; i++) emitState((state + (hashOf(6, state, i) % 90)) % size, emit);
    },
    label: () => ({ action: 'Go', parameters: [], key: 'Go' }),
    invariants: [
      ...checksFor(4, (states, from) => stateAt(states, from) !== faultyState),
      ...checksFor(
        5,
        (states, from) =>
          hashOf(7, stateAt(states, from)) % 900 !== 0 ||
          tlcOperations.PrintT.run(stateAt(states, from), span(9)),
      ),
    ],
    constraints: checksFor(6, (states, from) => hashOf(8, stateAt(states, from)) % 3 !== 0),
    actionConstraints: checksFor(6, (a, i, b, j) => hashOf(9, stateAt(a, i), stateAt(b, j)) % 4 !== 0),
    properties: checksFor(7, () => true).map(({ name }) => ({
      name,
      initial: () => true,
      always: undefined,
      step: (a, i, b, j) => hashOf(10, stateAt(a, i), stateAt(b, j)) % 1500 !== 0,
    })),
    view: undefined,
    // States are symmetric in pairs.
    representative:
      scenario === 8
        ? (states, from, target, targetAt) => {
            target[targetAt] = states[from];
            target[targetAt + 1] = states[from + 1] & ~1;
          }
        : undefined,
    checkDeadlock: true,
    decode: (states, from) => [states[from], states[from + 1]],
    encode: () => false,
    operator: () => undefined,
  };
}
