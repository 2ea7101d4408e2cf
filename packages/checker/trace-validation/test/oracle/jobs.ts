import { GraphBuilder } from '@synod/spec';
import { key, modelValue, set, type TlaSet, type TlaValue } from '@synod/tla';
import { type SampledSpec, sampleSpec } from './sampled-spec.js';

interface Jobs {
  readonly queue: readonly TlaValue[];
  readonly done: TlaSet;
  readonly last: TlaValue;
}

const [x, y] = [modelValue('x'), modelValue('y')];

/**
 * A small specification with values of every type, unrelated to Paxos. Two jobs are each queued once and taken by one
 * of two workers, and a worker may look at the last job done.
 */
export function jobs(): SampledSpec {
  const builder = new GraphBuilder('Jobs', ['queue', 'done', 'last']);
  const seen = new Map<string, number>();
  const worklist: Jobs[] = [];
  const intern = (state: Jobs): number => {
    const values = [state.queue, state.done, state.last];
    const known = seen.get(key(values));
    if (known !== undefined) return known;
    const id = builder.state(values);
    seen.set(key(values), id);
    worklist.push(state);
    return id;
  };
  for (const last of [{ by: 'none' }, { by: 1 }]) builder.initial(intern({ queue: [], done: set([]), last }));
  for (const from of worklist) {
    for (const [action, parameters, to] of steps(from)) {
      builder.step(intern(from), builder.label(action, parameters), intern(to));
    }
  }
  const graph = builder.build();
  const doneOf = (state: number): TlaSet => graph.values(state)[1] as TlaSet;
  return sampleSpec({
    graph,
    formals: new Map([
      ['Put', ['j']],
      ['Take', ['w', 'j']],
      ['Look', ['w']],
    ]),
    operators: new Map<string, (state: number) => TlaValue>([
      ['count', (state) => doneOf(state).size],
      ['doneOnce', (state) => set(doneOf(state).elements.map((job) => (job as readonly TlaValue[])[1] ?? 0))],
    ]),
  });
}

function* steps({ queue, done, last }: Jobs): Iterable<readonly [string, readonly TlaValue[], Jobs]> {
  for (const j of [x, y]) {
    const isDone = done.elements.some((job) => (job as readonly TlaValue[])[1] === j);
    if (!queue.includes(j) && !isDone) yield ['Put', [j], { queue: [...queue, j], done, last }];
  }
  for (const w of [1, 2]) {
    yield ['Look', [w], { queue, done, last }];
    const [j, ...rest] = queue;
    if (j === undefined) continue;
    const next = { queue: rest, done: set([...done.elements, [w, j]]), last: { by: w, job: j } };
    yield ['Take', [w, j], next];
  }
}
