import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { openSpecification } from '@synod/conformance';
import { checkModel } from '@synod/explorer';
import { findTlc } from '@synod/tlc';
import { expect, it } from 'vitest';
import { spawnSynod, withFolder } from './synod.js';

const cfg = 'CONSTANT Limit <- Two INIT Init NEXT Next INVARIANT Fits';
const files = {
  'Dock.tla': `---- MODULE Dock ----
EXTENDS Naturals
CONSTANT Limit
VARIABLE n
Two == 2
Init == n = 0
Up == n < Limit /\\ n' = n + 1
Down == n > 0 /\\ n' = n - 1
Next == Up \\/ Down
Fits == n <= 2
Typed == n \\in Nat
THEOREM Init => Typed
====
---- CONFIG Dock ----
${cfg}
====`,
  'Dock.cfg': cfg,
  'run.ndjson': '{"trace":1,"spec":"Dock"}\n{"action":"Up","state":{"n":1}}\n',
  'raft.ndjson': '{"trace":1,"spec":"Raft"}\n{"action":"Next"}\n',
  'kit.ndjson': '{"trace":1,"spec":"ObservedPaxos"}\n',
};

const withDock = (action: (dir: string) => void | Promise<void>): Promise<void> =>
  withFolder((dir) => {
    for (const [name, text] of Object.entries(files)) writeFileSync(join(dir, name), text);
    return action(dir);
  });

const hasTlc = await findTlc({ offline: true }).then(Boolean, () => false);

it.for([
  ['explore Dock.tla', 3],
  ['explore Dock.tla --json --workers 2', 3],
  ['explore Dock.tla --cfg Dock.tla', 3],
  ['explore Dock.tla --engine tlc', 3],
  ['validate run.ndjson', 0],
  ['check run.ndjson --spec Dock.tla --json', 0],
  ['validate run.ndjson --spec Dock.tla --engine tlc', 0],
] as const)('%s applies the value, and states it in every report', ([command, wrong], { skip }) => {
  if (command.endsWith('tlc') && !hasTlc) skip();
  return withDock((cwd) => {
    for (const [status, value] of [1, wrong].entries()) {
      const option = `--constant Limit=${value}`;
      const env = { GITHUB_ACTIONS: 'true', GITHUB_STEP_SUMMARY: 'r.md' };
      const run = spawnSynod(`${command} ${option} --junit r.xml --html r.html`.split(' '), { cwd, env });
      expect(run).toMatchObject({ status, stdout: expect.stringContaining(option) });
      for (const file of ['r.xml', 'r.html', 'r.md'])
        expect(readFileSync(join(cwd, file), 'utf8').includes(option), file).toBe(true);
    }
  });
});

it.each([
  ['eval Limit+40 --spec Dock.tla', 0, '41'],
  ['coverage run.ndjson --spec Dock.tla', 0, 'Limit=1'],
  ['generate --spec Dock.tla --cover steps --out tests', 0, 'Limit=1'],
  ['prove Dock.tla', 0, 'Limit=1'],
  ['explore Dock.tla --constant Limt=1', 2, 'no constant or definition Limt'],
  ['explore Dock.tla --constant n=1', 2, 'no constant or definition n'],
  ['explore Dock.tla --constant Limit=2', 2, 'twice'],
  ['types --spec Dock.tla --constant a=a', 2, 'no constant'],
  ['explore MCPaxosTiny', 2, '--constant'],
  ['validate raft.ndjson', 2, '--constant'],
  ['validate kit.ndjson', 2, '--constant'],
  ['coverage kit.ndjson', 2, '--constant'],
  ['validate run.ndjson --model MCPaxosTiny', 2, '--constant'],
  ['types --spec Dock.tla --graph run.ndjson', 2, '--constant'],
  ['export --spec Dock.tla --out graph', 2, '--constant'],
])('%s exits with %i', (command, status, text) =>
  withDock((cwd) => {
    const run = spawnSynod(`${command} --constant Limit=1`.split(' '), { cwd });
    expect([run.status, run.stdout + run.stderr]).toEqual([status, expect.stringContaining(text)]);
  }),
);

it('is an option of the library, and part of the key of its cache', () =>
  withDock(async (dir) => {
    const spec = join(dir, 'Dock.tla');
    expect((await checkModel(spec, { constant: ['Limit=3'] })).verdict).toBe('violated');
    const cache = new Map<string, unknown>();
    const keep = async <T>(key: unknown, compute: () => T | Promise<T>): Promise<T> => {
      if (!cache.has(String(key))) cache.set(String(key), await compute());
      return cache.get(String(key)) as T;
    };
    for (const Limit of [1, 3])
      expect((await openSpecification({ spec, keep, constant: [`Limit=${Limit}`] })).constants).toEqual({
        Limit,
      });
  }));
