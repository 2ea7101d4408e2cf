// An engine with random steps among a few thousand states, which worker threads can load. The seed selects its failure
// and where it occurs.
import { EvaluationError } from '@synod/tla';
import { tlcOperations } from '../dist/builtins/tlc.js';
import { warn } from '../dist/values/context.js';

const span = (line) => ({ file: 'Toy.tla', line, column: 1, endLine: 1, endColumn: 1, text: '' });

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
  const [selectedKind, faultyState] = [seed % 9, hashOf(1) % size];
  const at = (states, from) => states[from] * 64 + states[from + 1];
  const emitState = (number, emit) => {
    successor[0] = number >> 6;
    successor[1] = number & 63;
    emit(-1);
  };
  const is = (kind, holds) => (selectedKind === kind ? [{ name: `K${kind}`, holds }] : []);
  return {
    name: 'Random',
    tier: 'packed',
    variables: ['high', 'low'],
    actions: [],
    width: 2,
    successor,
    init(emit) {
      for (let i = 0; i < 5; i++) emitState(hashOf(2, i) % size, emit);
    },
    next(states, from, emit) {
      const state = at(states, from);
      if (selectedKind === 1 && state === faultyState)
        throw new EvaluationError(`no step from ${faultyState}`);
      if (selectedKind === 2 && hashOf(3, state) % 200 === 0)
        warn(span(hashOf(3, state) % 7), () => `of ${state}`);
      const steps = selectedKind === 3 && hashOf(4, state) % 500 === 0 ? 0 : 1 + (hashOf(5, state) % 4);
      // Successors are nearby, so that there are many levels.
      for (let i = 0; i < steps; i++) emitState((state + (hashOf(6, state, i) % 90)) % size, emit);
    },
    label: () => ({ action: 'Go', parameters: [], key: 'Go' }),
    invariants: [
      ...is(4, (states, from) => at(states, from) !== faultyState),
      ...is(
        5,
        (states, from) =>
          hashOf(7, at(states, from)) % 900 !== 0 || tlcOperations.PrintT.run(at(states, from), span(9)),
      ),
    ],
    constraints: is(6, (states, from) => hashOf(8, at(states, from)) % 3 !== 0),
    actionConstraints: is(6, (a, i, b, j) => hashOf(9, at(a, i), at(b, j)) % 4 !== 0),
    properties: is(7, () => true).map(({ name }) => ({
      name,
      initial: () => true,
      always: undefined,
      step: (a, i, b, j) => hashOf(10, at(a, i), at(b, j)) % 1500 !== 0,
    })),
    view: undefined,
    // States are symmetric in pairs.
    representative:
      selectedKind === 8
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
