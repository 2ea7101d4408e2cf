import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openProject } from '@synod/models/internal';
import { openSpecification } from '@synod/state-space/node/internal';
import { InputError } from '@synod/tla';
import { readTrace, reportTrace, streamBatches } from '@synod/trace-validation/internal';
import { afterAll, describe, expect, it } from 'vitest';
import { validateTraces } from '../validate-traces.js';
import { validateLongRun } from './long-run.js';
import type { RunStream } from './run-stream.js';

const directory = mkdtempSync(join(tmpdir(), 'synod-long-run-'));
afterAll(() => rmSync(directory, { recursive: true }));

const spec = join(directory, 'M.tla');
writeFileSync(
  spec,
  `---- MODULE M ----\nEXTENDS Naturals\nVARIABLE x\nInit == x = 0\nNext == x' = 1 - x\nZero == x = 0\n====`,
);
writeFileSync(join(directory, 'M.cfg'), 'INIT Init NEXT Next INVARIANT Zero');

/** A trace that conforms if it ends with `x = 1`. */
function textOf(x: number): string {
  return `{"trace":1,"spec":"M"}\n${'{"action":"Next"}\n'.repeat(10_500)}{"action":"Next","state":{"x":${x}}}\n`;
}

async function open(x: number): Promise<RunStream> {
  const log = await streamBatches({ file: 'run', chunks: [textOf(x)] });
  return { files: ['run'], log, batches: log.batches };
}

async function validateTwice(x: number, reopen: () => Promise<RunStream>, isExpired = () => false) {
  const expired = Object.assign(isExpired, { at: performance.now() + 3_600_000 });
  return validateLongRun(
    { ...(await open(x)), reopen },
    { engine: 'spec', target: await openSpecification({ spec }) },
    {
      options: {},
      search: { expired },
      progress: () => {},
      host: { openProject: () => openProject(undefined) },
    },
  );
}

it('keeps a divergence if the file is replaced before it is read again', async () => {
  const report = await validateTwice(0, () => open(1));
  expect(report).toMatchObject({ verdict: 'diverges', invariants: [{ status: 'unknown', names: ['Zero'] }] });
});

describe.each([
  [1, 'conforms'],
  [0, 'diverges'],
])('with a time limit, a long run that ends with x = %i', (x, verdict) => {
  const source = { file: 'run', chunks: [textOf(x)] };
  const unchecked = { verdict, invariants: [{ status: 'unknown', names: ['Zero'] }] };

  it('still has its invariants evaluated', async () => {
    const file = join(directory, 'run.ndjson');
    writeFileSync(file, textOf(x));
    const { executions } = await validateTraces([file], { spec, timeoutMs: 3_600_000 });
    expect(executions).toMatchObject([{ verdict, invariants: [{ status: 'violated', line: 2 }] }]);
  });

  it(`${verdict} if no time is left for invariants that are not enforced`, async () => {
    let isReopened = false;
    const reopen = () => {
      isReopened = true;
      return open(x);
    };
    const report = await validateTwice(x, reopen, () => isReopened);
    expect(report).toMatchObject(unchecked);
  });

  it('keeps a violation that was found before the time ran out', async () => {
    const report = await validateTwice(x, async () => {
      const run = await open(x);
      async function* batches() {
        yield* run.batches;
        throw new InputError('limit', 'timed out');
      }
      return { ...run, batches: batches() };
    });
    expect(report).toMatchObject({ verdict, invariants: [{ status: 'violated', names: ['Zero'], line: 2 }] });
  });

  it(`${verdict} in reportTrace if such an invariant uses up the time`, async () => {
    const model = await openSpecification({ spec });
    let isLate = false;
    const invariants = [{ name: 'Zero', holds: () => (isLate = true) }];
    const slow = { ...model, space: { ...model.space, invariants } };
    const report = reportTrace(await readTrace(source), slow, ['run'], { expired: () => isLate });
    expect(report).toMatchObject(unchecked);
  });
});
