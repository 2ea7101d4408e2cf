import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { signatures } from '../../src/paxos/lines.js';
import { acceptors, check, clocked, type Line, split, trace } from './traces.js';

const majority = fc.shuffledSubarray([0, 1, 2], { minLength: 2 });
const round = fc.record({
  leader: fc.constantFrom('a', 'b', 'p'),
  slot: fc.constantFrom(1, 12),
  coversAll: fc.boolean(),
  promisers: majority,
  voters: fc.oneof(majority, fc.constant([0])),
});

/** Each leader adopts the highest vote of its quorum. At the end, some promises and votes are repeated. */
const correctRun = fc
  .tuple(fc.array(round, { minLength: 2, maxLength: 3 }), fc.boolean())
  .map(([rounds, changes]) => {
    const lines: Line[] = [];
    for (const [ballot, { leader, slot, coversAll, promisers, voters }] of rounds.entries()) {
      const members = changes && slot === 12 ? ['a', 'd', 'e'] : acceptors;
      const quorum = promisers.map((i): unknown => members[i]);
      const vote = lines.findLast(
        (line) => line[0] === 'Accept' && quorum.includes(line[1]) && line[2] === slot,
      );
      const value = vote?.[4] ?? { put: [ballot, 'x,y'] };
      if (members !== acceptors) lines.push(['Configure', leader, slot, members]);
      lines.push(['Request', 'k', value]);
      for (const node of quorum)
        lines.push(
          coversAll ? ['PromiseAll', node, [ballot, leader]] : ['Promise', node, slot, [ballot, leader]],
        );
      lines.push(['Propose', leader, slot, [ballot, leader], value]);
      for (const i of voters) lines.push(['Accept', members[i], slot, [ballot, leader], value]);
      if (voters.length > 1) lines.push(['Decide', 'c', slot, value]);
    }
    return [...lines, ...lines.filter(([action, node]) => node === 'b' && /^(Promise|Accept)/.test(action))];
  });

function withNames(text: string) {
  const { action, params, ...rest } = JSON.parse(text) as {
    action: keyof typeof signatures;
    params: unknown[];
  };
  const named = Object.fromEntries(signatures[action].map((name, i) => [name, params[i]]));
  return JSON.stringify({ params: named, action, ...rest });
}

const numRuns = Math.ceil(12 * Number(process.env['SYNOD_RUNS'] ?? 1));
const runs = await fc.sample(correctRun, { seed: 1, numRuns, plugins: [fc.unbiased()] });
const draws = await fc.sample(fc.nat(9999), { seed: 2, numRuns: 9973, plugins: [fc.unbiased()] });

it.each(Object.entries({ total: trace, split, clock: clocked('clock'), causal: clocked('causal') }))(
  'no torn line turns a correct run into a violation (%s)',
  { timeout: 300_000 },
  async (order, write) => {
    let drawn = 0;
    const draw = (limit: number) => (draws[drawn++ % draws.length] as number) % limit;
    const tear = (line: Line) => {
      const text = trace([line]).split('\n')[1] as string;
      const whole = draw(2) === 0 ? text : withNames(text);
      return whole.slice(0, 1 + draw(whole.length - 1)) + (draw(4) === 0 ? '' : '\n');
    };
    const verdicts = new Set<string>();
    for (const lines of runs) {
      expect((await check(write(lines))).verdict).toBe('conforms');
      for (const first of lines.keys()) {
        const second = draw(3 * lines.length);
        const marked = write(
          lines.map((line, i): Line => (i === first || i === second ? [`Torn${i}`, line[1]] : line)),
        );
        const files = Object.entries(typeof marked === 'string' ? { 'run.ndjson': marked } : marked).map(
          ([name, text]) => [
            name,
            text.replaceAll(/.*"Torn(\d+)".*\n/g, (_, i) => tear(lines[Number(i)] as Line)),
          ],
        );
        const { verdict } = await check(Object.fromEntries(files), { together: order === 'split' });
        expect(verdict, files.flat().join('\n')).not.toBe('diverges');
        verdicts.add(verdict);
      }
    }
    expect(verdicts).toEqual(new Set(['conforms', 'could not tell']));
  },
);
