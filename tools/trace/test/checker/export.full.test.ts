// @module-tag tlc
import { mkdtempSync, readdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { openGraph, openSpecification } from '@synod/conformance';
import { InputError } from '@synod/tla';
import { readManifest } from '@synod/tla/node/internal';
import { findTlc } from '@synod/tlc';
import { afterAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { type ExportSpecOptions, exportSpecCommand } from '../../src/checker/export/user-spec.js';
import { program } from '../../src/program.js';
import { expectOneLine, root, synod as runSynod } from '../synod.js';

// These tests are skipped if no TLC jar is available locally. Nothing is downloaded.
const hasTlc = await findTlc({ offline: true }).then(
  () => true,
  () => false,
);
const dir = mkdtempSync(join(realpathSync(tmpdir()), 'synod-foreign-'));
const out = join(dir, 'export');
const printed: string[] = [];

beforeEach(() => {
  printed.length = 0;
  vi.spyOn(console, 'log').mockImplementation((text: string) => printed.push(text));
  vi.spyOn(console, 'error').mockImplementation((text: string) => printed.push(text));
});
afterAll(() => rmSync(dir, { recursive: true, force: true }));

/** Writes a model into the temporary directory and returns the options to export it. */
function model(name: string, body: string, cfg: string): ExportSpecOptions {
  writeFileSync(join(dir, `${name}.tla`), `---- MODULE ${name} ----\nEXTENDS Integers\n${body}\n====\n`);
  writeFileSync(join(dir, `${name}.cfg`), cfg);
  return { spec: join(dir, `${name}.tla`), out };
}

async function exportError(options: ExportSpecOptions, models: readonly string[] = []): Promise<InputError> {
  const error: unknown = await exportSpecCommand(models, options).catch((reason: unknown) => reason);
  if (!(error instanceof InputError)) throw new Error(`expected an InputError, got ${String(error)}`);
  return error;
}

/** Returns the transition labels in the export. */
async function labels(): Promise<readonly string[]> {
  const { graph } = await openGraph(out);
  return graph.labels.map(({ key }) => key).toSorted();
}

describe.skipIf(!hasTlc)('synod export --spec, with the real TLC', () => {
  it('reproduces the committed two-phase commit export byte for byte', async () => {
    const example = join(root, 'examples/two-phase-commit');
    expect(await exportSpecCommand([], { spec: join(example, 'MCTwoPhase.tla'), out, plain: true })).toBe(0);
    expect(printed).toEqual([
      expect.stringMatching(/^MCTwoPhase: 416 states, exported to .* with TLC2 Version/),
    ]);
    expect(readdirSync(out)).toEqual(['manifest.json', 'states.txt', 'steps.dot']);
    for (const name of readdirSync(out)) {
      expect(readFileSync(join(out, name), 'utf8')).toBe(readFileSync(join(example, 'export', name), 'utf8'));
    }
  });

  it('omits state-dependent parameters from labels, with a warning', async () => {
    const options = model(
      'Mail',
      `CONSTANT Most
VARIABLES sent, got
Send(n) == n \\notin sent /\\ sent' = sent \\cup {n} /\\ UNCHANGED got
Get(m) == m > got /\\ got' = m /\\ UNCHANGED sent
Move == (\\E n \\in 1..Most : Send(n)) \\/ (\\E m \\in sent : Get(m))
Behaviour == sent = {} /\\ got = 0 /\\ [][Move]_<<sent, got>>`,
      'SPECIFICATION Behaviour\nCONSTANT Most = 2\nCHECK_DEADLOCK FALSE\n',
    );
    await exportSpecCommand([], options);
    expect(printed[0]).toMatch(/Mail\.tla: the parameter domains of Get depend on the state/);
    expect(await labels()).toEqual(['Get', 'Send(1)', 'Send(2)']);
    expect(readdirSync(out)).toEqual(['manifest.json', 'states.txt.gz', 'steps.dot.gz']);
  });

  it('accepts another cfg file and records it in the manifest', async () => {
    const body = "CONSTANT Most\nVARIABLE x\nInit == x = 0\nUp == x < Most /\\ x' = x + 1\nNext == Up";
    const cfg = (max: number): string => `CONSTANT Most = ${max}\nCHECK_DEADLOCK FALSE\nINIT Init\nNEXT Next`;
    const options = model('Up', body, cfg(1));
    const other = join(dir, 'five-steps.cfg');
    writeFileSync(other, cfg(5));
    const exitCodes: number[] = [];
    const synod = program((exitCode) => exitCodes.push(exitCode));
    await synod.parseAsync(['export', '--spec', options.spec, '--config', other, '--out', out], {
      from: 'user',
    });
    const { sources, commands } = await readManifest(out);
    expect(Object.keys(sources)).toEqual(['Up.tla', 'five-steps.cfg']);
    expect(commands[0]).toMatch(/ -config five-steps\.cfg Up$/);
    const { graph, constants } = await openSpecification({ graph: out, spec: options.spec, cfg: other });
    expect([exitCodes, graph().size, constants]).toEqual([[0], 6, { Most: 5 }]);
  });

  it('keeps a non-ASCII string in more states than fit in the default queue buffer', async () => {
    const body = `VARIABLE x\nInit == x \\in (1..9000) \\X {"café"}\nUp == x[1] <= 9000 /\\ x' = <<x[1] + 9000, x[2]>>\nNext == Up`;
    await exportSpecCommand([], model('Wide', body, 'INIT Init NEXT Next CHECK_DEADLOCK FALSE'));
    expect(
      gunzipSync(readFileSync(join(out, 'steps.dot.gz')))
        .toString()
        .match(/café/g)?.length,
    ).toBe(18_000);
  });

  it('keeps a non-ASCII string in as many states with validate --engine tlc', async () => {
    const body = `VARIABLE x\nLOCAL INSTANCE Sequences\nInit == x \\in (1..20000) \\X {"é"}\nUp == x[2] \\o "!" # "é!" /\\ x' = <<0, "">>\nNext == Up`;
    const { spec } = model('Never', body, 'INIT Init NEXT Next');
    const trace = join(dir, 'never.ndjson');
    writeFileSync(trace, '{"trace":1,"spec":"Never"}\n{"action":"Up"}\n');
    expect((await runSynod(['validate', trace, '--spec', spec, '--engine', 'tlc'])).status).toBe(1);
  });

  it.each([
    [2, 0],
    [3, 2],
  ])('compares the constant %i with validate --engine tlc, and exits with %i', async (Most, status) => {
    const body = "CONSTANT Most\nVARIABLE x\nInit == x = 0\nUp == x' = Most\nNext == Up";
    const { spec } = model('Bound', body, 'CONSTANT Most = 2 INIT Init NEXT Next');
    const trace = join(dir, 'bound.ndjson');
    writeFileSync(
      trace,
      `${JSON.stringify({ trace: 1, spec: 'Bound', constants: { Most } })}\n{"action":"Up"}\n`,
    );
    expect((await runSynod(['validate', trace, '--spec', spec, '--engine', 'tlc'])).status).toBe(status);
  });

  it('rejects strings that TLC would merge, as does validate --engine tlc', async () => {
    const body = `VARIABLE x\nInit == x = "⊥"\nUp == x' = "¥"\nNext == Up`;
    const options = model('Merged', body, 'INIT Init NEXT Next');
    expect((await exportError(options)).code).toBe('non-ascii');
    const trace = join(dir, 'up.ndjson');
    writeFileSync(trace, '{"trace":1,"spec":"Merged"}\n{"action":"Up"}\n');
    expectOneLine(
      await runSynod(['validate', trace, '--spec', options.spec, '--engine', 'tlc']),
      /same fingerprint/,
    );
  });

  it('rejects a Next with unnamed steps', async () => {
    const body =
      "VARIABLE x\nInit == x = 0\nUp(n) == x = 0 /\\ x' = n\nNext == (\\E n \\in 1..2 : Up(n)) \\/ (x > 0 /\\ x' = 0)";
    const { code, message } = await exportError(model('Inline', body, 'INIT Init\nNEXT Next\n'));
    expect(code).toBe('unnamed-steps');
    expect(message).toMatch(/define each disjunct of Next as a named action$/);
  });

  it("rejects a model that violates an invariant, with TLC's message", async () => {
    const body = "VARIABLE x\nInit == x = 0\nUp == x' = 1 - x\nNext == Up\nLow == x < 1";
    const { code, message } = await exportError(
      model('Wrong', body, 'INIT Init\nNEXT Next\nINVARIANT Low\n'),
    );
    expect(code).toBe('violation');
    expect(message).toContain('Invariant Low is violated');
  });
});

describe('synod export --spec', () => {
  const spec = join(root, 'examples/two-phase-commit/MCTwoPhase.tla');

  it.each([
    ['a missing --out', { spec }, [], /--out/],
    ['--spec together with a bundled model', { spec, out }, ['MCPaxosTiny'], /either --spec or a model name/],
    ['two cfg files', { spec, out, cfg: 'a.cfg', config: 'b.cfg' }, [], /--config is an alias of --cfg/],
    ['an option that applies only to bundled models', { spec, out, compare: true }, [], /--compare/],
    ['a file that is not a module', { spec: join(root, 'README.md'), out }, [], /\.tla/],
    ['a missing module', { spec: join(dir, 'None.tla'), out }, [], /None\.tla|cannot be read/],
    [
      'a module without its cfg',
      { spec: spec.replace('MCTwo', 'Two'), out },
      [],
      /TwoPhase\.cfg|no such file/i,
    ],
  ])('rejects %s', async (_, options, models, pattern) => {
    const { message, place } = await exportError(options, models);
    expect(`${place.file ?? ''}: ${message}`).toMatch(pattern);
  });
});
