import { describe, expect, it } from 'vitest';
import { validateRoom } from './room.js';

/** The verdict, followed by the doubts and warnings. */
async function check(...args: Parameters<typeof validateRoom>): Promise<string> {
  const { verdict, unchecked } = await validateRoom(...args);
  return [verdict, ...unchecked.flatMap(({ waiver }) => waiver ?? [])].join(' ');
}

const header = { trace: 1, spec: 'Room' };
const step = (p: string, seq: number, fields: object = {}) => ({
  action: seq % 2 === 0 ? 'Enter' : 'Leave',
  params: { p },
  process: p,
  seq,
  ...fields,
});
const good = [header, step('a', 0), step('a', 1)];
const streamed = 10_500;

it('lists deadlock only if the cfg file asks for it', async () => {
  const listed = async (sections: string) => (await validateRoom({ good }, { sections })).unchecked;
  expect(await listed('')).toEqual([]);
  expect(await listed('CHECK_DEADLOCK FALSE')).toEqual([]);
  expect(await listed('CHECK_DEADLOCK TRUE')).toMatchObject([{ kind: 'deadlock', status: 'waived' }]);
});

describe('a run without a step', () => {
  const inside = (...people: string[]) => ({ state: { inside: { '#set': people } } });
  const empty = (length: number) => Array.from({ length }, () => inside());
  const idle = [header, ...empty(4)];

  it.each([4, streamed])('is vacuous with %i events, unlike one with a step', async (length) => {
    const aliased = [header, ...empty(length)];
    expect(await check({ aliased }, { allow: ['no-steps'] })).toBe('conforms no-steps');
    expect(await check({ aliased })).toBe('could not tell no-steps');
    expect(await check({ run: [header, inside('a'), ...empty(length)] })).toBe('conforms');
  });

  it('is not one that stays in a later state', async () => {
    expect(await check({ run: [header, inside('a'), inside('a')] })).toBe('conforms');
  });

  it('is allowed beside other runs, but does not pass by being divided among shards', async () => {
    expect(await check({ idle, good })).toBe('conforms');
    const runs = { a: idle, b: idle, c: idle, d: idle };
    const verdicts = [];
    for (const index of [1, 2]) verdicts.push(await check(runs, { shard: { index, count: 2 } }));
    expect(verdicts).toContainEqual(expect.stringMatching(/^could not tell/));
  });

  it('is listed for a partitioned log only if every instance is idle', async () => {
    const mapping = { partitionBy: '$.id', lines: [{ state: { inside: '$.state.inside' } }] };
    const log = (...people: string[]) => [
      { id: 1, ...inside() },
      { id: 2, ...inside(...people) },
    ];
    expect(await check({ log: log() }, { mapping })).toBe('could not tell no-steps');
    expect(await check({ log: log('a') }, { mapping })).toBe('conforms');
  });
});

it('suspects clocks that were never merged', async () => {
  const visit = (p: string, seen: object = {}) =>
    [0, 1].map((seq) => step(p, seq, { clock: { ...seen, [p]: seq + 1 } }));
  const alone = [{ ...header, order: 'clock' }, ...visit('a')];
  const clocks = [...alone, ...visit('b', { a: 0 })];
  expect(await check({ clocks })).toBe('conforms unordered-processes');
  expect(await check({ clocks }, { deny: ['suspicious'] })).toBe('could not tell unordered-processes');
  expect(await check({ alone, merged: [...alone, ...visit('b', { a: 2 })] })).toBe('conforms');
});
