// @module-tag tlc
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findTlc } from '@synod/tlc';
import { expect, it } from 'vitest';
import { type Run, root, spawnSynod, withFolder } from '../synod.js';

const hasTlc = await findTlc({ offline: true }).then(
  () => true,
  () => false,
);
const traceOf = (spec: string, ...events: readonly (readonly [string, object])[]): string =>
  [{ trace: 1, spec }, ...events.map(([action, params]) => ({ action, params }))]
    .map((line) => `${JSON.stringify(line)}\n`)
    .join('');

const directive = '\\* synod: bundled Voting';

function writeModel(dir: string, comment = directive): void {
  writeFileSync(join(dir, 'M.tla'), '---- MODULE M ----\nEXTENDS Voting\n====\n');
  writeFileSync(
    join(dir, 'M.cfg'),
    // The acceptor has the name of a bound variable of Next.
    `CONSTANTS Value = {v1} Acceptor = {a} Quorum = {{a}} Ballot = {0} SPECIFICATION Spec CHECK_DEADLOCK FALSE ${comment}`,
  );
  writeFileSync(join(dir, 't.ndjson'), traceOf('M', ['IncreaseMaxBal', { a: 'a', b: 0 }]));
}

const expectDirective = (commands: string): Promise<void> =>
  withFolder((cwd) => {
    writeModel(cwd, '');
    const refused = spawnSynod(commands.split('; ')[0]?.split(' ') ?? [], { cwd });
    expect(refused.stdout + refused.stderr).toContain(directive);
    expect(refused.status).not.toBe(0);
    writeModel(cwd);
    for (const command of commands.split('; ')) {
      const { status, stdout, stderr } = spawnSynod(command.split(' '), { cwd });
      expect(status, stdout + stderr).toBe(0);
    }
  });

it.each([
  'check M.tla --workers 2',
  'check t.ndjson --spec M.tla',
  'types --spec M.tla',
  'generate --spec M.tla --cover actions --out tests',
  'eval 1 --spec M.tla',
])('%s finds a bundled module only on request', (commands) => expectDirective(commands));

it
  .skipIf(!hasTlc)
  .each([
    'tlc M',
    'validate t.ndjson --spec M.tla --engine tlc',
    'export --spec M.tla --out graph; validate t.ndjson --spec M.tla --graph graph',
  ])('%s passes a bundled module to TLC', (commands) => expectDirective(commands), 120_000);

it("the page gets the user's module that only a bundled one names", () =>
  withFolder((cwd) => {
    writeModel(cwd);
    writeFileSync(
      join(cwd, 'Consensus.tla'),
      `${readFileSync(join(root, 'specs/Consensus.tla'), 'utf8')}MyOwnCopy`,
    );
    spawnSynod(['page', 'M.tla', '--out', 'page.html'], { cwd });
    expect(readFileSync(join(cwd, 'page.html'), 'utf8').includes('MyOwnCopy')).toBe(true);
  }));

it(
  'every report of a failed refinement names the abstract action',
  () =>
    withFolder((cwd) => {
      cpSync(join(import.meta.dirname, '../cases/refinement-blames-the-wrong-line'), cwd, {
        recursive: true,
      });
      const check = (args: string, env = {}): Run => spawnSynod(['check', ...args.split(' ')], { cwd, env });
      const effect = 'has the effect of VoteFor(a, 1, milk)';
      const { stdout, stderr } = check('Relay.tla --junit r.xml --html r.html', {
        GITHUB_ACTIONS: 'true',
        GITHUB_WORKSPACE: cwd,
      });
      expect(/^::error file=Relay.tla,line=19,.*/m.exec(stdout + stderr)?.[0]).toContain(effect);
      for (const file of ['r.xml', 'r.html'])
        expect(readFileSync(join(cwd, file), 'utf8').includes(effect)).toBe(true);
      expect(JSON.parse(check('Relay.tla --json --save-trace t.ndjson').stdout)).toMatchObject({
        abstractStep: { action: 'VoteFor(a, 1, milk)', hasEffect: true },
      });
      expect(check('t.ndjson --spec Relay.tla').stdout).toContain(effect);
    }),
  60_000,
);
