import { spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { bundledModules } from '../../src/checker/prove/bundled.js';
import { expectOneLine, main, type Run, root, synod } from '../synod.js';

const dir = mkdtempSync(join(realpathSync(tmpdir()), 'synod-prove-'));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

function writeModule(name: string, units: string): string {
  writeFileSync(join(dir, `${name}.tla`), `---- MODULE ${name} ----\nEXTENDS Integers\n${units}\n====\n`);
  return `${name}.tla`;
}

const prove = (...args: string[]): Promise<Run> => synod(['prove', ...args], { cwd: dir });

const counter = writeModule(
  'Counter',
  `CONSTANT N
VARIABLE x
TypeOK == x \\in Nat
Spec == x = 0 /\\ [][x < N /\\ x' = x + 2]_x
Small == x < 2
THEOREM Safe == Spec => [](x >= 0) /\\ <>(x >= N)
THEOREM Live == Spec => <>(x >= N)`,
);

// No strategy proves the second theorem, so the solver is busy until it is stopped.
const fermat = writeModule(
  'Fermat',
  `THEOREM Easy == \\A a \\in Nat : a + 1 > a
THEOREM Hard == \\A a, b, c \\in Nat \\ {0} : a * a * a + b * b * b # c * c * c`,
);

describe('synod prove', () => {
  it('prints a row per theorem, with what was assumed and what was not attempted', async () => {
    const { status, stdout } = await prove(counter, '--record');
    expect(stdout).toMatch(
      /^ {2}proved \(safety part\) +[\d.]+ s {2}Safe: .*\n +using TypeOK\n +assuming N \\in Int$/m,
    );
    expect(stdout).toMatch(/^ {2}not attempted +Live: /m);
    expect(stdout).toMatch(/^ +skipped <>\(x >= N\) at Counter\.tla:8$/m);
    expect(stdout).toMatch(/^ {2}not checked: .*Live.*Safe.*liveness/ms);
    expect(stdout).toMatch(/^1 theorem proved, 1 not attempted$/m);
    expect(status).toBe(0);
    expect(existsSync(join(dir, 'Counter.proof.json'))).toBe(true);
  });

  it('exits with 2 for a specification that takes no step, unless that is allowed', async () => {
    const stuck = writeModule('Stuck', 'VARIABLE x\nTHEOREM x = 0 /\\ [][FALSE]_x => [](x >= 0)');
    const stdout = expect.stringMatching(/synod: allow\s+no-steps[^]*inconclusive/);
    expect(await prove(stuck)).toMatchObject({ status: 2, stdout });
    expect(await prove(stuck, '--allow', 'no-steps')).toMatchObject({ status: 0 });
  });

  it('lists the skipped liveness conjuncts in JSON', async () => {
    const { stdout } = await prove(counter, '--theorem', 'Safe', '--json');
    expect(JSON.parse(stdout)).toMatchObject({
      exitCode: 0,
      unchecked: [{ kind: 'theorem', status: 'waived', reason: 'liveness is not proved' }],
      modules: [{ theorems: [{ skipped: [{ formula: '<>(x >= N)', place: { line: 8 } }] }] }],
    });
  });

  it('exits with 1 if one of several invariants fails, and prints its counterexample as JSON', async () => {
    const { status, stdout } = await prove(
      counter,
      '--invariant',
      'TypeOK',
      '--invariant',
      'Small',
      '--json',
    );
    const path = [{ state: { x: '0' } }, { state: { x: '2' } }];
    const counterexample = { kind: 'reachable', constants: { N: expect.stringMatching(/^\d+$/) }, path };
    const theorems = [
      { name: 'TypeOK', outcome: 'proved' },
      { name: 'Small', outcome: 'failed', counterexample },
    ];
    expect(JSON.parse(stdout)).toMatchObject({ exitCode: 1, verdict: 'failed', modules: [{ theorems }] });
    expect(status).toBe(1);
  });

  it('writes the queries of the proofs, and replaces only those of an earlier run', async () => {
    const out = join(dir, 'smt');
    mkdirSync(out);
    writeFileSync(join(out, 'index.json'), '{"format": "synod-smt"}');
    for (const name of ['Old-0001.smt2', 'notes.smt2']) writeFileSync(join(out, name), '');
    await prove(counter, '--invariant', 'TypeOK', '--invariant', 'Small', '--emit-smt', 'smt');
    const { theorems } = JSON.parse(readFileSync(join(out, 'index.json'), 'utf8')) as {
      theorems: { queries: { file: string }[] }[];
    };
    expect(theorems).toMatchObject([
      { module: 'Counter', name: 'TypeOK', outcome: 'proved', assuming: ['N \\in Int'] },
      { name: 'Small', outcome: 'failed', queries: [] },
    ]);
    const files = theorems.flatMap(({ queries }) => queries.map(({ file }) => file));
    expect(readdirSync(out).toSorted()).toEqual([...files, 'index.json', 'notes.smt2']);
    expect(readFileSync(join(out, files[0] ?? ''), 'utf8')).toMatch(
      /^; TypeOK: .*\(set-logic UFLIA\)\n\(declare-fun .*\(assert .*\(check-sat\)\n$/s,
    );
  });

  it("does not overwrite another program's index.json", async () => {
    writeFileSync(join(dir, 'index.json'), '[]');
    expectOneLine(await prove(counter, '--emit-smt', '.'), /choose a new directory/);
    expect(readFileSync(join(dir, 'index.json'), 'utf8')).toBe('[]');
  });

  it('does not pass if nothing was attempted', async () => {
    expectOneLine(await prove(counter, '--theorem', 'Live'), /no safety theorem/);
  });

  it('does not pass after a timeout', async () => {
    expectOneLine(await prove(fermat, '--rounds', '5', '--timeout', '0.05'), /timed out/);
  });

  it('prints the results so far after Ctrl-C', async () => {
    const child = spawn(process.execPath, [main, 'prove', fermat, '--rounds', '5'], { cwd: dir });
    let stdout = '';
    child.stdout.on('data', (chunk: Buffer) => {
      stdout += chunk.toString();
      if (!child.killed && stdout.includes('Easy')) child.kill('SIGINT');
    });
    const [status] = await once(child, 'close');
    expect(stdout).toMatch(/proved .* Easy.*\n {2}unknown .* Hard.*\n +The proof was interrupted/);
    expect(status).toBe(130);
  });

  it.each([
    ['--invariant Inv', /--invariant requires a file/],
    [`${counter} --spec Spec`, /--spec requires --invariant/],
    [`${counter} --cfg Missing.cfg`, /Missing\.cfg: cannot read/],
    [`${counter} --invariant Small --theorem Safe`, /not both/],
    [`${counter} --invariant x<2`, /--invariant expects the name of a definition/],
    [`${counter} --emit-smt ${counter}`, /cannot write the SMT-LIB files/],
    [`${counter} --rounds 6`, /from 1 to 5/],
    [`${counter} --theorem Save`, /no theorem Save/],
    ['Missing.tla', /Missing\.tla: cannot read/],
  ])('rejects %s', async (args, message) => {
    expectOneLine(await prove(...args.split(' ')), message);
  });

  it('leaves no theorem of MultiPaxos out', () => {
    const textOf = (module: string): string =>
      readFileSync(join(root, 'specs', `${module}.tla`), 'utf8').replaceAll(/\s+/g, ' ');
    const [specification, proof] = [textOf('MultiPaxos'), textOf('MultiPaxosProof')];
    const { theorems = [] } = bundledModules.find(({ module }) => module === 'MultiPaxos') ?? {};
    const names = Array.from(specification.matchAll(/THEOREM (\w+)/g), ([, name]) => name);
    expect(new Set([...theorems, 'Implementation'])).toEqual(new Set(names));
    const [, premise] =
      /THEOREM Implementation == \((.+?)\) => \(Spec => L!Spec\) -/.exec(specification) ?? [];
    expect(proof).toContain(`HasLastSlot == ${premise} THEOREM`);
    expect(proof).toContain('THEOREM RefinesLog == HasLastSlot => (Spec => L!Spec) =');
    expect(bundledModules).toContainEqual({ module: 'MultiPaxosProof' });
  });
});
