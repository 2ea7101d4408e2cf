import { describe, expect, it } from 'vitest';
import { recorded, slow, validate } from './fixtures.js';

/** Returns the output with timings normalized. */
async function divergenceOutput(args: readonly string[]): Promise<string> {
  const { status, stdout, stderr } = await validate(args);
  expect({ status, stderr }).toEqual({ status: 1, stderr: '' });
  return stdout.replaceAll(/\d+\.\d s/g, '0.0 s');
}

describe('the full report of a divergence', () => {
  it('in a total order', slow, async () => {
    const args = [recorded('paxos-forgotten-promise.ndjson'), '--suggest-hidden', '--shrink'];
    await expect(await divergenceOutput(args)).toMatchFileSnapshot('golden/total.txt');
  });

  it('in the traces of three processes with vector clocks', slow, async () => {
    const traces = ['p0', 'a1', 'a2'].map((process) =>
      recorded(`paxos-clock-forgotten-promise/${process}.ndjson`),
    );
    await expect(await divergenceOutput([...traces, '--together'])).toMatchFileSnapshot('golden/clock.txt');
  });
});
