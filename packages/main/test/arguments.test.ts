import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { register } from '@synod/linearizable';
import { expect, it, onTestFinished } from 'vitest';
import * as synod from '../src/index.js';

type Row = readonly [name: keyof typeof synod, args: readonly unknown[], error: string, named: string];

const program = { initial: 0, reduce: (): number => 0 };
const history = [{ process: 0, type: 'invoke', f: 'write', value: 1 }];
const options = 'InputError options';

// The recorder and the checker of histories do not depend on the package that has InputError.
const wrongCalls: readonly Row[] = [
  ['assertConforms', [], options, '"model"'],
  ['assertConforms', [null, {}], options, '"model"'],
  ['assertConforms', ['A.tla'], options, '"adapter"'],
  ['assertConforms', [{}, 'A.tla'], options, '"adapter"'],
  ['assertConforms', ['A.tla', {}, null], options, '"options"'],
  ['assertEquivalent', [], options, '"module"'],
  ['assertEquivalent', [program, 'A.tla'], options, '"module"'],
  ['assertEquivalent', ['A.tla'], options, '"program"'],
  ['assertEquivalent', ['A.tla', program, null], options, '"options"'],
  ['assertSchedules', [() => undefined, null], options, '"options"'],
  ['prove', ['A.tla', null], options, '"options"'],
  ['single', [], options, '"states"'],
  ['single', [() => true, [1]], options, '"states"'],
  ['single', [[1], 1], options, '"condition"'],
  ['checkLinearizability', [], 'HistoryError syntax', '"history"'],
  ['checkLinearizability', [register(), history], 'HistoryError syntax', '"history"'],
  ['checkLinearizability', [[]], 'HistoryError model', '"model"'],
  ['checkLinearizability', [history, register], 'HistoryError model', '"model"'],
  ['checkLinearizability', [history, register(), null], 'HistoryError unknown-option', 'options'],
  ['readHistory', [], 'HistoryError syntax', '"text"'],
  ['readHistory', [Buffer.from('{}')], 'HistoryError syntax', '"text"'],
  ['readHistory', ['{}', null], 'HistoryError unknown-option', 'options'],
  ['openRecorder', [], 'RecorderError process', '"options"'],
  ['openRecorder', ['a.ndjson', null], 'RecorderError process', '"options"'],
];

it.each(wrongCalls)('%s(%j) throws %s, and names %s', async (name, args, error, named) => {
  const [className, code] = error.split(' ');
  const call = async (): Promise<unknown> => Reflect.apply(Reflect.get(synod, name), undefined, args);
  await expect(call()).rejects.toMatchObject({
    name: className,
    code,
    message: expect.stringContaining(named),
  });
});

it('records without a header, as 1.2.0 did', () => {
  const dir = mkdtempSync(join(tmpdir(), 'synod-arguments-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const file = join(dir, 'a.ndjson');
  const { recorder } = synod.openRecorder(file, { process: 'a' } as never);
  recorder.record({ action: 'Inc' });
  recorder.close();
  expect(readFileSync(file, 'utf8')).toMatch(/^\{"order":"clock"\}\n.*"Inc"/);
});
