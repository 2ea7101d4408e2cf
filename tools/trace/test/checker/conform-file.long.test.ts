import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeFiles } from '@synod/testing';
import { describe, expect, it } from 'vitest';
import { expectOneLine, root, spawnSynod, synod } from '../synod.js';
import { seats } from './seats.js';

const code = String.raw`import { scalar, setOf, specification, steps } from 'synod/spec';
import { equal, set, type TlaSet, union } from 'synod/tla';
import { empty } from './empty.js';
function* Sit(s: { seated: TlaSet }, g: symbol) {
  if (s.seated.has(g)) return; // g \notin seated
  yield { seated: union(s.seated, set([g])) };
}
export default specification({
  name: 'Seats',
  source: { module: '../specs/Seats.tla', cfg: '../specs/Seats.cfg' },
  constants: { Guest: setOf(scalar) },
  variables: ['seated'],
  Init: () => [empty],
  *Next(k, s) {
    if (equal(s.seated, k.Guest)) yield* steps('Leave', [], [empty]);
    for (const g of k.Guest) yield* steps('Sit', [g], Sit(s, g));
  },
  operators: { Room: { formals: {}, value: (k, s) => !equal(s.seated, k.Guest) } },
});`;

const project = (text: string = code, files: Record<string, string> = {}): string =>
  writeFiles({
    ...seats,
    'src/Seats.ts': text,
    'src/empty.ts': "import { set } from 'synod/tla'; export const empty = { seated: set([]) };",
    ...files,
  });

const conform = (cwd: string, ...args: string[]) => synod(['conform', 'src/Seats.ts', ...args], { cwd });

describe('synod conform FILE', () => {
  it('finds the model by "source" from any directory, and ignores the copy of Synod in the project', () => {
    const dir = project(code, {
      'node_modules/synod/package.json': '{ "exports": { "./*": "./other.js" } }',
      'node_modules/synod/other.js': 'throw new Error("another copy");',
    });
    const run = spawnSynod(['conform', join(dir, 'src/Seats.ts'), '--json']);
    expect(run).toMatchObject({ status: 0, stderr: '' });
    expect(JSON.parse(run.stdout)).toMatchObject({ verdict: 'conforms', compared: { states: 4, steps: 5 } });
  });

  it('takes another model from --cfg, --spec and --library', async () => {
    const dir = project(code, {
      'mc/MC.tla': '---- MODULE MC ----\nEXTENDS Seats\n====',
      'mc/MC.cfg': 'CONSTANT Guest = {a} INIT Init NEXT Next',
    });
    expect((await conform(dir, '--cfg', 'specs/Three.cfg')).stdout).toMatch(/conforms .*: 8 states/);
    const { stdout } = await conform(dir, '--spec', 'mc/MC.tla', '--library', 'specs');
    expect(stdout).toMatch(/conforms .*: 2 states/);
  });

  it("compares a hand-written object that is built on a bundled package with TLC's export", async () => {
    const text = "import { Consensus } from 'synod/consensus'; export const Mine = { ...Consensus };";
    const [spec, graph] = [join(root, 'specs/MCConsensus.tla'), join(root, 'traces/tlc/MCConsensus')];
    const { stdout } = await conform(project(text), '--spec', spec, '--graph', graph);
    expect(stdout).toMatch(/4 states.*match TLC's/);
  });

  it('names the guard that disables a step, also in JUnit', async () => {
    const dir = project(code.replace('s.seated.has(g)', 's.seated.size > 0'));
    const { status, stdout } = await conform(dir, '--junit', 'report.xml');
    expect(status).toBe(1);
    expect(stdout).toContain(String.raw`caused by: g \notin seated  at src/Seats.ts:5`);
    expect(stdout).not.toContain("the model's");
    expect(readFileSync(join(dir, 'report.xml'), 'utf8')).toContain('failures="1"');
  });

  it("says that a violation is the model's only if the code has the model's steps", async () => {
    const correct = await conform(project(), '--cfg', 'specs/Full.cfg');
    expect(correct).toMatchObject({ status: 1, stdout: expect.stringContaining("is the model's") });
    const wrong = await conform(project(code.replace("'Leave'", "'Go'")), '--cfg', 'specs/Full.cfg');
    expect(wrong).toMatchObject({ status: 1, stdout: expect.not.stringContaining("is the model's") });
  });

  it.each([
    ['a syntax error', `${code}\nconst = 1;`, /Seats\.ts:20: cannot load the code: SyntaxError/],
    ['a throw', `throw new Error('no');\n${code}`, /Seats\.ts:1: cannot load the code: Error: no$/m],
    ['a missing import', `import './none.ts';\n${code}`, /Cannot find module .*none\.ts/],
    ['no specification', 'export const Init = 1;', /exports no specification/],
    ['two', `${code}\nexport { Voting } from 'synod/voting';`, /several specifications \(Voting, default\)/],
    ['no source', code.replace(/source:.*/, ''), /has no "source": give its module as --spec/],
  ])('reports %s', async (_, text, message) => {
    expectOneLine(await conform(project(text)), message);
  });

  it.each([
    ['an action throws', code.replace('s.seated.has(g)', 's.x.y'), /reading 'y'/],
    ['the module is missing', code.replace('Seats.tla', 'None.tla'), /None\.tla: cannot read the module/],
  ])('is inconclusive if %s', async (_, text, message) => {
    const { status, stdout, stderr } = await conform(project(text));
    expect(status).toBe(2);
    expect(stdout + stderr).toMatch(message);
    expect(stderr).not.toContain('internal error');
  });

  it('does not pass if the code exits with 0', () => {
    const cwd = project(`process.exit(0);\n${code}`);
    expectOneLine(spawnSynod(['conform', 'src/Seats.ts'], { cwd }), /ended the process/);
  });

  it.each([
    ['a.ts b.ts', /either one TypeScript file/],
    ['a.ts --tlc', /--graph/],
    ['MCPaxosTiny --graph x', /--graph requires a TypeScript file/],
  ])('rejects %s', async (args, message) => {
    expectOneLine(await synod(['conform', ...args.split(' ')]), message);
  });
});
