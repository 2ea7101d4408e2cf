import { randomNumbers } from '@synod/spec/internal';
import { expect, it } from 'vitest';
import { randomRun, reportsOf } from '../own-names.js';
import { Acceptor, high, low, put } from './cases.js';

it.each(['Voting', 'Paxos'])(
  'shows no stand-in in the reports on random runs of %s',
  async (spec) => {
    const random = randomNumbers(5);
    const runs = Array.from({ length: 120 }, (_, i) => {
      const ballots = i % 3 === 0 ? [2 ** 40, 2 ** 41] : [low, high];
      return randomRun(spec, { acceptors: Acceptor, values: [put, [0.5]], ballots }, 2, random);
    });
    const reports = await reportsOf(runs, { engine: 'model' });
    const texts = reports.map((report) => JSON.stringify(report));
    expect(new Set(reports.map(({ verdict }) => verdict))).toEqual(new Set(['conforms', 'diverges']));
    expect(texts.filter((text) => text.includes('"reads"')).length).toBeGreaterThan(5);
    expect(texts.join().match(/synodValue|[^.\d](?:20{8}\d|\d{30})/g)).toBeNull();
  },
  60_000,
);
