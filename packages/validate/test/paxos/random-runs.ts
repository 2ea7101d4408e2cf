// Short runs with slots, PromiseAll and Configure, of which many break a rule.
import { writeFiles } from '@synod/testing';
import * as fc from 'fast-check';
import { acceptors, type Line } from './traces.js';

export const ballots = [
  [-3, 'q'],
  [2 ** 40, 'p'],
  [2 ** 40, 'p2'],
  [2 ** 50, 'a'],
];

const round = fc.record({
  node: fc.constantFrom('p', 'q'),
  slot: fc.constantFrom(1, 1, 1, 2),
  value: fc.constantFrom('x', 'x', 'x', 'y'),
  coversAll: fc.boolean(),
  change: fc.option(fc.tuple(fc.constantFrom('p', 'q'), fc.nat(3), fc.constantFrom(['a', 'b'], ['c'])), {
    freq: 2,
  }),
  promisers: fc.shuffledSubarray(acceptors, { minLength: 2 }),
  voters: fc.shuffledSubarray(acceptors),
});

/** Ballots in sequence, whose proposers ignore the votes. Then a few lines are moved. */
const run = fc
  .tuple(
    fc.array(round, { minLength: 2, maxLength: 4 }),
    fc.array(fc.tuple(fc.nat(), fc.nat()), { maxLength: 3 }),
    fc.boolean(),
  )
  .map(([rounds, moves, hasChanges]) => {
    const lines = rounds.flatMap(
      ({ node, slot, value, coversAll, change, promisers, voters }, ballot): Line[] => [
        ...(hasChanges && change ? [['Configure', ...change] as const] : []),
        ...promisers.map((a): Line => (coversAll ? ['PromiseAll', a, ballot] : ['Promise', a, slot, ballot])),
        ['Propose', node, slot, ballot, value],
        ...voters.map((a): Line => ['Accept', a, slot, ballot, value]),
        ...(voters.length > 1 ? [['Decide', node, slot, value] as const] : []),
      ],
    );
    for (const [from, to] of moves)
      lines.splice(to % lines.length, 0, ...lines.splice(from % lines.length, 1));
    return lines;
  });

export const runs = await fc.sample(run, { seed: 1, numRuns: 200, plugins: [fc.unbiased()] });

export function withTuple([action, node, ...rest]: Line): Line {
  const position = action === 'PromiseAll' ? 0 : 1;
  return [
    action,
    node,
    ...(action === 'Decide' || action === 'Configure'
      ? rest
      : rest.with(position, ballots[rest[position] as number])),
  ];
}

export function write(filesOf: (lines: readonly Line[], index: number) => Record<string, string>) {
  const entries = runs.flatMap((lines, i) =>
    Object.entries(filesOf(lines, i)).map(([name, text]) => [`${1000 + i}/${name}`, text]),
  );
  return writeFiles(Object.fromEntries(entries));
}
