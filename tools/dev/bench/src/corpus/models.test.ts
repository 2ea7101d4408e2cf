import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { parseConfig } from '@synod/tla';
import { expect, it, onTestFinished } from 'vitest';
import {
  type CorpusModel,
  findModels,
  incomparableReason,
  withoutDeadlockCheck,
  withoutSymmetry,
} from './models.js';

function folderWith(files: Readonly<Record<string, string>>): string {
  const dir = mkdtempSync(join(tmpdir(), 'synod-corpus-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(dirname(join(dir, file)), { recursive: true });
    writeFileSync(join(dir, file), text);
  }
  return dir;
}

const moduleWithCfg =
  '---- MODULE Both ----\n====\n---- CONFIG Both ----\nINIT Init NEXT Next CHECK_DEADLOCK TRUE\n====';
const pairs = (models: readonly CorpusModel[]): string[] =>
  models.map(({ name, module }) => `${name}: ${module}`);

it('pairs each cfg file of a plain directory with its module', () => {
  const names =
    'Queue.tla Queue.cfg QueueLive.cfg QueueLimit.tla Stack1.cfg StackA.tla sub/MC.cfg sub/Ring.tla';
  const empty = Object.fromEntries(names.split(' ').map((name) => [name, '']));
  expect(pairs(findModels(folderWith({ ...empty, 'Both.tla': moduleWithCfg }), new Map()))).toEqual([
    'Both.tla: Both.tla',
    'Queue: Queue.tla',
    'QueueLive: Queue.tla',
    'Stack1: StackA.tla',
    'sub/MC: Ring.tla',
  ]);
});

it('uses the module specified for a model, and rejects unknown names', () => {
  const dir = folderWith({ 'A.cfg': '', 'A.tla': '', 'B.tla': '' });
  expect(pairs(findModels(dir, new Map([['A', 'B.tla']])))).toEqual(['A with B.tla: B.tla']);
  expect(() => findModels(dir, new Map([['C', 'B.tla']]))).toThrow('no model C');
  expect(() => findModels(dir, new Map([['A', 'C.tla']]))).toThrow('no C.tla');
});

it('selects only the models for which the manifest lists a state count', () => {
  const models = [
    { path: 'specifications/x/Small.cfg', distinctStates: 3 },
    { path: 'specifications/x/Big.cfg' },
  ];
  const manifest = JSON.stringify({ modules: [{ path: 'specifications/x/M.tla', features: [], models }] });
  const dir = folderWith({ 'specifications/x/manifest.json': manifest, 'specifications/x/Big.cfg': '' });
  expect(pairs(findModels(dir, new Map()))).toEqual(['x/Small: M.tla']);
});

it('turns off the deadlock check of an embedded cfg', () => {
  const [model] = findModels(folderWith({ 'Both.tla': moduleWithCfg }), new Map()) as [CorpusModel];
  const { cfg } = withoutDeadlockCheck(model, folderWith({}));
  expect(parseConfig(readFileSync(cfg, 'utf8'))).toMatchObject({ init: 'Init', checkDeadlock: false });
});

it('removes only the SYMMETRY of a cfg file, and ignores one in a comment', () => {
  const dir = folderWith({
    'M.tla': '',
    'MOff.cfg': 'SPECIFICATION Spec \\* SYMMETRY Perms\n(* SYMMETRY Perms *)',
    'MOn.cfg': 'SPECIFICATION Spec\nSYMMETRY\n  \\* of the servers\n  Perms\nPROPERTY Live',
  });
  const [off, on] = findModels(dir, new Map()).map((model) => withoutSymmetry(model, folderWith({})));
  expect(off).toBeUndefined();
  const config = parseConfig(readFileSync(on?.cfg ?? '', 'utf8'));
  expect([config.symmetry, config.specification, config.properties]).toEqual([undefined, 'Spec', ['Live']]);
});

it('finds random operators and Java overrides in imported modules, but not in comments', () => {
  const dir = folderWith({
    'A.cfg': '',
    'A.tla': 'EXTENDS Naturals, Dice',
    'B.cfg': '',
    'B.tla': 'N == INSTANCE Native',
    'C.cfg': '',
    'C.tla': '\\* RandomElement\n(* EXTENDS Dice *)',
    'Dice.tla': 'Roll == RandomElement(1..6)',
    'Native.tla': '',
    'Native.class': '',
  });
  expect(findModels(dir, new Map()).map(incomparableReason)).toEqual([
    'random: Dice uses RandomElement',
    'module Native has Java overrides',
    undefined,
  ]);
});
