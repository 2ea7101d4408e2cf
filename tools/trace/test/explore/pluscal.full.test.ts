// @module-tag tlc
import {
  chmodSync,
  lstatSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { checkModel } from '@synod/explorer';
import { findTlc } from '@synod/tlc';
import { describe, expect, it, onTestFinished } from 'vitest';
import { expectOneLine, synod } from '../synod.js';

const tlc = await findTlc({ offline: true }).catch(() => undefined);

const till = `---- MODULE Till ----
EXTENDS Integers, TLC
(* --algorithm Till
variables cash = 5, price = 4;
begin
  Pay:
    if price <= cash then
\tcash := cash - price;
    end if;
end algorithm; *)

Solvent == cash >= 0
====
`;
const cfg = 'SPECIFICATION Spec\nINVARIANT Solvent\n';
/** Its translation adds 1 where its algorithm adds 2, which violates Closed. */
const staleDoor = readFileSync(join(import.meta.dirname, 'Door.tla'), 'utf8');
const doorCfg = 'SPECIFICATION Spec\nINVARIANT Closed\n';
const editedDoor = staleDoor.replace("open' = open - 1", "open' = open - 2");
const noJava = { PATH: '', JAVA_HOME: '' };

function directory(files: Readonly<Record<string, string | Uint8Array>>): string {
  const dir = mkdtempSync(join(tmpdir(), 'synod-pluscal-'));
  onTestFinished(() => rmSync(dir, { recursive: true, force: true }));
  for (const [name, content] of Object.entries(files)) writeFileSync(join(dir, name), content);
  return dir;
}

const contents = (dir: string): object =>
  Object.fromEntries(readdirSync(dir).map((name) => [name, readFileSync(join(dir, name), 'utf8')]));

/** Checks the first module, and that no file changes. */
async function check(files: Readonly<Record<string, string>>): ReturnType<typeof checkModel> {
  const dir = directory(files);
  const result = await checkModel(join(dir, Object.keys(files)[0] ?? ''));
  expect(contents(dir)).toEqual(files);
  return result;
}

describe.skipIf(tlc === undefined)('checking an algorithm', () => {
  it('translates a copy of an untranslated module, and says so', async () => {
    const cwd = directory({ 'Till.tla': till, 'Till.cfg': cfg });
    const { status, stdout } = await synod(['explore', 'Till.tla'], { cwd });
    expect(stdout).toMatch(/2 distinct[^]*temporary\s+translation/);
    expect([status, contents(cwd)]).toEqual([0, { 'Till.tla': till, 'Till.cfg': cfg }]);
  });

  it('gives TLC the temporary translation, and a value for defaultInitValue', async () => {
    const cwd = directory({ 'Till.tla': till.replace('= 4;', '= 4, note;'), 'Till.cfg': cfg });
    const { status, stdout } = await synod(['explore', 'Till.tla', '--engine', 'tlc'], { cwd });
    expect([status, stdout]).toEqual([0, expect.stringMatching(/2 distinct[^]*temporary\s+translation/)]);
  });

  it('checks the algorithm of a stale module, and keeps the lines after its translation', async () => {
    expect(await check({ 'Door.tla': staleDoor, 'Door.cfg': doorCfg })).toMatchObject({
      violation: { name: 'Closed' },
      counterexample: { falseConditions: [{ line: 37 }] },
      warnings: [expect.stringMatching(/temporary translation.*stale/)],
    });
  });

  it('locates an evaluation error in the algorithm of an extended module', async () => {
    const result = await check({
      'MC.tla': '---- MODULE MC ----\nEXTENDS Till\n====',
      'MC.cfg': cfg,
      'Till.tla': till.replace('cash - price', 'cash - <<1>>[price]').replaceAll('\n', '\r\n'),
    });
    expect(result).toMatchObject({
      error: { place: { file: expect.stringMatching(/Till.tla$/), line: 8, column: 17 } },
    });
  });

  it('locates generated code at the start of the algorithm if Java has no compiler', async () => {
    const cwd = directory({ 'Till.tla': till.replace('<= cash', '<= chas'), 'Till.cfg': cfg });
    const env = { JDK_JAVA_OPTIONS: '--limit-modules java.base' };
    expectOneLine(
      await synod(['explore', 'Till.tla'], { cwd, env }),
      /Till.tla:3:4: `chas` is not defined.*\n +3 \| .*--algorithm Till/,
    );
  });

  it.each([
    ['a translator error', 'end if;', 'end while;', { code: 'pluscal', place: { line: 9 } }],
    ['a missing label', 'end if;', 'end if; cash := 0;', { code: 'pluscal', place: { line: 9, column: 13 } }],
    ['an undefined name', '<= cash', '<= chas', { code: 'tla-unknown-name', place: { line: 7, column: 17 } }],
    ['an error after the algorithm', '>= 0', '>= zero', { place: { line: 12, column: 20 } }],
  ])('locates %s', async (_, from, to, error) => {
    await expect(check({ 'Till.tla': till.replace(from, to), 'Till.cfg': cfg })).rejects.toMatchObject(error);
  });

  it('fills empty markers, and handles RECURSIVE and variables without an initial value', async () => {
    const text = till
      .replace('(* --', 'RECURSIVE Sum(_)\n(* --')
      .replace(
        'price = 4;',
        'price = 4, note;\ndefine Sum(n) == IF n = 0 THEN 0 ELSE n + Sum(n - 1) end define;',
      )
      .replace('\nSolvent', '\\* BEGIN TRANSLATION\n\\* END TRANSLATION\nSolvent');
    expect(await check({ 'Till.tla': text, 'Till.cfg': cfg })).toMatchObject({
      verdict: 'holds',
      stats: { states: 2 },
    });
  });

  it.each([
    ['was edited', editedDoor],
    ['has no checksum', staleDoor.replace(/ \(chksum.*/, '')],
  ])('does not replace or pass a translation that %s', async (_, text) => {
    expect(await check({ 'Door.tla': text, 'Door.cfg': doorCfg })).toMatchObject({ reason: 'undecided' });
  });

  const oldDoor = '--algorithm Old { variable open = 0; { A: skip } }';

  it.each([`(* (* ${oldDoor} *) *)`, `(* \\* ${oldDoor}\n*)`, `\\* (* ${oldDoor} *)`, `(* ${oldDoor} *)`])(
    'does not choose between %j and a later algorithm',
    async (old) => {
      const text = staleDoor.replace(/(?=\(\*\s*--)/, `${old}\n`);
      const cwd = directory({ 'Door.tla': text, 'Door.cfg': doorCfg });
      const reason = /and ignore the one on line \d+/;
      expect(await checkModel(join(cwd, 'Door.tla'))).toMatchObject({
        reason: 'undecided',
        message: expect.stringMatching(reason),
      });
      expectOneLine(await synod(['translate', 'Door.tla'], { cwd }), reason);
    },
  );

  it.each([`(* (* ${oldDoor} *) *)`, `\\* BEGIN TRANSLATION\n\\* END TRANSLATION\n(* ${oldDoor} *)`])(
    'ignores %j after the algorithm',
    async (old) => {
      const text = till.replace('Solvent', `${old}\nSolvent`).replace('(* --', '\\* A stray (*\n(* --');
      expect(await check({ 'Till.tla': text, 'Till.cfg': cfg })).toMatchObject({ verdict: 'holds' });
    },
  );

  it('passes no property with the fairness of an earlier algorithm', async () => {
    const cwd = directory({ 'Till.tla': till.replace('--algorithm', '--fair algorithm') });
    await synod(['translate', 'Till.tla'], { cwd });
    const unfair = readFileSync(join(cwd, 'Till.tla'), 'utf8').replace('--fair ', '--');
    expect(await check({ 'Till.tla': unfair, 'Till.cfg': `${cfg}PROPERTY Termination` })).toMatchObject({
      reason: 'undecided',
      message: expect.stringContaining('fairness has changed'),
    });
    expect(await check({ 'Till.tla': unfair, 'Till.cfg': cfg })).toMatchObject({ verdict: 'holds' });
  });

  it('checks a translation that was kept by deleting its marker, also through a copy of the algorithm', async () => {
    const result = await check({
      'MC.tla': '---- MODULE MC ----\nEXTENDS Door\n(* --algorithm copy begin skip; end algorithm *)\n====',
      'MC.cfg': doorCfg,
      'Door.tla': staleDoor.replace(/.*BEGIN TRANSLATION.*/, ''),
    });
    expect(result).toMatchObject({ verdict: 'holds', message: expect.stringContaining('ignored') });
  });
});

describe.skipIf(tlc === undefined)('synod translate', () => {
  const windows = (text: string): Buffer => Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le');

  it('keeps the invalid bytes of comments, and refuses those of a string', async () => {
    const text = till.replace('begin', '\\* caf\u00e9\nbegin').replace('====', '\\* \u00e8\n====\n\u00ff');
    const refused = text.replace('price = 4', 'price = 4,\n name = "\u00e9"');
    const cwd = directory({
      'Till.tla': Buffer.from(text, 'latin1'),
      'Till.cfg': cfg,
      'Refused.tla': Buffer.from(refused, 'latin1'),
    });
    expect((await synod(['translate', 'Till.tla'], { cwd })).status).toBe(0);
    const written = readFileSync(join(cwd, 'Till.tla'), 'latin1');
    expect(written.replace(/^\\\* BEGIN TRANSLATION[^]*END TRANSLATION *\n/m, '')).toBe(text);
    expect(await checkModel(join(cwd, 'Till.tla'))).toMatchObject({ verdict: 'holds', warnings: [] });
    expectOneLine(await synod(['translate', 'Refused.tla'], { cwd }), /Refused.tla:5: .*not valid UTF-8/);
    expect(readFileSync(join(cwd, 'Refused.tla'), 'latin1')).toBe(refused);
  });

  it('changes nothing but the translation', async () => {
    const text = till
      .replace('EXTENDS', '\\* The --algorithm is before BEGIN TRANSLATION. ✓\nEXTENDS')
      .trimEnd();
    const cwd = directory({ 'original.txt': windows(text), 'Till.cfg': cfg });
    const file = join(cwd, 'original.txt');
    symlinkSync('original.txt', join(cwd, 'Till.tla'));
    chmodSync(file, 0o640);
    expect((await synod(['translate', '--check', 'Till.tla'], { cwd })).status).toBe(1);
    expect(readFileSync(file)).toEqual(windows(text));
    expect((await synod(['translate', 'Till.tla'], { cwd })).status).toBe(0);
    const written = readFileSync(file, 'utf16le');
    expect(written).not.toMatch(/[^\r]\n/);
    expect(written.replace(/^\\\* BEGIN TRANSLATION \(chksum[^]*END TRANSLATION *\r\n/m, '')).toBe(
      windows(text).toString('utf16le'),
    );
    expect(readdirSync(cwd).toSorted()).toEqual(['Till.cfg', 'Till.tla', 'original.txt']);
    expect([readFileSync(join(cwd, 'Till.cfg'), 'utf8'), statSync(file).mode & 0o777]).toEqual([cfg, 0o640]);
    expect(lstatSync(join(cwd, 'Till.tla')).isSymbolicLink()).toBe(true);
    expect((await synod(['translate', '--check', 'Till.tla'], { cwd })).status).toBe(0);
    expect(await checkModel(join(cwd, 'Till.tla'))).toMatchObject({ verdict: 'holds', warnings: [] });
  });

  it('adds checksums, discards edits only with --force, and goes on after an error', async () => {
    const files = {
      'Door.tla': editedDoor,
      'Till.tla': till.replace('end if', 'end'),
      'Bare.tla': staleDoor.replace(/ \(chksum.*/, ''),
    };
    const cwd = directory(files);
    const { status, stderr } = await synod(['translate', ...Object.keys(files)], { cwd });
    expect(stderr).toMatch(/Door.tla: .*--force\n.*Till.tla:9:[^]*Bare.tla: .*no checksum.*--force/);
    const translated = expect.stringMatching(
      /chksum\(tla\) = "\w{4,}"[^]*open' = open \+ 2[^]*open' = open - 1/,
    );
    expect([status, contents(cwd)]).toEqual([2, files]);
    expect((await synod(['translate', '--force', 'Door.tla', 'Bare.tla'], { cwd })).status).toBe(0);
    expect(contents(cwd)).toMatchObject({ 'Door.tla': translated, 'Bare.tla': translated });
  });
});

describe('without Java', () => {
  it.each(['explore', 'translate'])('%s says so in one line', async (command) => {
    const cwd = directory({ 'Till.tla': till, 'Till.cfg': cfg });
    const { status, stdout, stderr } = await synod([command, 'Till.tla'], { cwd, env: noJava });
    expect([status, stdout + stderr]).toEqual([
      2,
      expect.stringMatching(/^synod: Till.tla.*PlusCal.*needs Java.*\n$/),
    ]);
  });

  it('does not pass a stale translation', async () => {
    const cwd = directory({ 'Door.tla': staleDoor, 'Door.cfg': doorCfg });
    const { status, stdout } = await synod(['explore', 'Door.tla'], { cwd, env: noJava });
    expect([status, stdout]).toEqual([2, expect.stringMatching(/needs\s+Java/)]);
  });
});

it('names the command when another front end meets an untranslated module', async () => {
  const cwd = directory({ 'Till.tla': till, 'Till.cfg': cfg });
  expect((await synod(['types', '--spec', 'Till.tla'], { cwd })).stderr).toContain('"synod translate"');
});
