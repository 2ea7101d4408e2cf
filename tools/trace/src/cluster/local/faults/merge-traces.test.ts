import { clusterOf } from '@synod/roles';
import { traceHeader } from '@synod/roles/internal';
import { describe, expect, it } from 'vitest';
import { mergeTraces } from './merge-traces.js';

const header = traceHeader(clusterOf(['a1', 'a2', 'a3']));
const line = (process: string, clock: object, fields: object): string =>
  JSON.stringify({ process, seq: 0, clock, ...fields });

describe('mergeTraces', () => {
  it('orders events causally, drops a torn line and lists the observed values in the header', () => {
    const vote = line('a1', { a1: 1, a2: 1 }, { action: 'Phase2b', state: { maxVal: { a1: 'A' } } });
    const proposal = line('a2', { a2: 1 }, { action: 'Phase2a', params: { b: 0, v: 'A' } });
    const promise = line('a3', { a3: 9 }, { action: 'Phase1b', state: { maxVal: { a3: 'None' } } });
    const merged = mergeTraces(header, [`{}\n${vote}\n`, `{}\n${proposal}\n{"torn`, `{}\n${promise}\n`]);
    const [first = '', ...events] = (merged ?? '').trimEnd().split('\n');
    expect(JSON.parse(first)).toMatchObject({ order: 'clock', constants: { Value: ['A'], None: 'None' } });
    expect(events).toEqual([proposal, vote, promise]);
  });

  it('returns undefined if no node recorded an event', () => {
    expect(mergeTraces(header, ['', '{}\n'])).toBeUndefined();
  });
});
