// The other kinds of input are in long-traces.full.test.ts.
import { join } from 'node:path';
import { writeFiles } from '@synod/testing';
import { describe, expect, it } from 'vitest';
import { workloads, writeModel } from '../src/inputs/long-traces.js';
import { conforming, validate } from './limited-heap.js';

describe('memory does not grow with the events', () => {
  // A leak of about 100 bytes per event fills this heap.
  const events = 400_000;
  const heapMb = 64;

  it('of a partitioned log whose instances share no values', () => {
    const jobs = Array.from({ length: events / 2 }, (_, job) => `{"in":true,"job":${job}}\n{"job":${job}}\n`);
    const lines = [
      { when: { '$.in': true }, action: 'Enqueue', params: ['$.job'] },
      { action: 'Dequeue', params: ['$.job'], final: true },
    ];
    const dir = writeFiles({
      'jobs.log': jobs.join(''),
      'map.json': JSON.stringify({ map: 1, spec: 'Queue', partitionBy: '$.job', lines }),
    });
    const model = writeModel(join(dir, 'run.cfg'), workloads.queue, events);
    const report = validate(heapMb, [join(dir, 'jobs.log'), '--map', join(dir, 'map.json'), ...model]);
    expect(report).toMatchObject({ ...conforming(events), instances: { total: jobs.length } });
  });
});
