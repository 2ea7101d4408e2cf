import { expect, it } from 'vitest';
import { thisClone } from '../compatibility/clone.js';
import {
  type RecoverySample,
  readRecoverySample,
  writeRecoverySample,
} from '../compatibility/recovery-point.js';
import { recorded } from '../compatibility/releases.js';

const file = 'recovery-point.json';

it.each(recorded<RecoverySample>(file))(
  'the recovery point of %s gives the same states and errors',
  async (_, sample) => {
    expect(await readRecoverySample(thisClone, sample.files)).toEqual(sample.outcomes);
  },
);

it('records a sample whose outcomes depend on its recovery point', async () => {
  const { files, outcomes } = await writeRecoverySample(thisClone);
  const state = 'compacted@a kept@a deployed@b migrate switched@b';
  expect(outcomes).toEqual({
    'after an undeclared change': 'unconfirmed',
    'same code': state,
    'new rules': state,
    'misreading code': 'snapshot-misread',
    'from the log': state,
    'from the oldest snapshot': 'compacted@a kept@a deployed@c migrate switched@c',
    'after a crash': `${state} logged@b`,
    'keys in another order': `${state} logged@b`,
    'other results': 'replay-mismatch',
  });
  const logOnly = Object.entries(files).filter(([name]) => !name.includes('recovery'));
  expect(await readRecoverySample(thisClone, Object.fromEntries(logOnly))).not.toEqual(outcomes);
});
