// A hand-written engine that worker threads can load: a three-dimensional grid of the given size.
import { isMainThread } from 'node:worker_threads';

export async function load({
  size,
  violatingProduct,
  violatingStepSum,
  throwAtSum,
  deadlock = false,
  delaysWorkers = false,
  workerFate,
  returns = false,
}) {
  const successor = new Int32Array(3);
  return {
    name: 'Grid',
    variables: ['x', 'y', 'z'],
    actions: [],
    width: 3,
    successor,
    init(emit) {
      successor.fill(0);
      emit(-1);
    },
    next(states, at, emit) {
      if (sumOf(states, at) === throwAtSum) throw new TypeError('a bug');
      if (!isMainThread && workerFate === 'exit') process.exit(7);
      if (!isMainThread && workerFate === 'throw') throw new TypeError('a bug in a worker');
      // Later chunks then overtake this one.
      if (delaysWorkers && !isMainThread && states[at] % 8 === 3 && states[at + 1] === 0)
        Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10);
      for (let i = 0; i < 3; i++) {
        if (states[at + i] === size - 1) continue;
        for (let j = 0; j < 3; j++) successor[j] = states[at + j];
        successor[i]++;
        emit(-1);
      }
      if (!returns) return;
      // This step leads to a state that was found long before.
      for (let j = 0; j < 3; j++) successor[j] = Math.floor((7 * states[at + j]) / 8);
      emit(-1);
    },
    label: () => ({ action: 'Go', parameters: [], key: 'Go' }),
    invariants: [
      {
        name: 'Right',
        holds: (states, at) => states[at] * states[at + 1] * states[at + 2] !== violatingProduct,
      },
    ],
    constraints: [],
    actionConstraints: [],
    properties: [
      {
        name: 'Whole',
        initial: () => true,
        always: undefined,
        step: (from, at, to, toAt) =>
          sumOf(to, toAt) === sumOf(from, at) + 1 && to[toAt] + to[toAt + 1] !== violatingStepSum,
      },
    ],
    view: undefined,
    representative: undefined,
    checkDeadlock: deadlock,
    decode: (states, at) => [...states.subarray(at, at + 3)],
    encode: () => false,
    operator: () => undefined,
  };
}

function sumOf(states, at) {
  return states[at] + states[at + 1] + states[at + 2];
}
