import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { packWhole } from '../../../dev/setup/test/tarballs.js';
import { root } from '../synod.js';
import { runAction, runWorkflow } from './workflow.js';

// An example copied out of the clone is somebody's TypeScript project with vitest. There synod is installed, and `synod init` is run.
describe('in a project of its own, from a tarball,', { timeout: 600_000 }, () => {
  const place = mkdtempSync(join(realpathSync(tmpdir()), 'synod-installed-'));
  const project = join(place, 'two-phase-commit');
  const program = join(project, 'synod/tickets.mjs');
  let tarball = '';
  let standIn = '';
  let printed = '';
  let whole = '';

  const run = (command: string): { readonly status: number | null; readonly output: string } => {
    const { GITHUB_ACTIONS: _, ...env } = process.env;
    const options = { cwd: project, encoding: 'utf8', env: { ...env, NO_COLOR: '1' } } as const;
    const { status, stdout, stderr } = spawnSync('bash', ['-c', command], options);
    return { status, output: stdout + stderr };
  };
  /** Deletes the line that the program itself says to delete. */
  const damage = (): void =>
    writeFileSync(program, whole.replace(/(\/\/ Delete the next line to see red.*\n).*\n/, '$1'));
  const repair = (): void => writeFileSync(program, whole);

  /** Packs a small package that starts the one installed above: to have npm install that again takes as long as all else here. */
  const packStandIn = (): string => {
    const folder = join(place, 'stand-in');
    const installed = join(project, 'node_modules/synod/dist/trace/dist/bundle/synod.cjs');
    mkdirSync(folder);
    writeFileSync(
      join(folder, 'package.json'),
      JSON.stringify({ name: 'synod', version: '0.0.1', bin: 'synod.cjs' }),
    );
    writeFileSync(join(folder, 'synod.cjs'), `#!/usr/bin/env node\nrequire(${JSON.stringify(installed)});\n`);
    const { status, output } = run(`npm pack --silent --pack-destination ${place} ${folder}`);
    if (status !== 0) throw new Error(output);
    return join(place, output.trim());
  };

  beforeAll(async () => {
    tarball = await packWhole(place);
    cpSync(join(root, 'examples/two-phase-commit'), project, {
      recursive: true,
      filter: (file) => !file.endsWith('node_modules'),
    });
    mkdirSync(join(project, '.git'));
    for (const command of [`npm install --no-audit --no-fund --save-dev ${tarball}`, 'npx synod init']) {
      const { status, output } = run(command);
      if (status !== 0) throw new Error(output);
      printed = output;
    }
    whole = readFileSync(program, 'utf8');
    standIn = packStandIn();
  }, 600_000);
  afterAll(() => rmSync(place, { recursive: true, force: true }));

  it('the example compiles, and its shorter tests pass', () => {
    expect(run('npx tsc -p .')).toEqual({ status: 0, output: '' });
    // All of them are run by example-pages.long.test.ts.
    const { status, output } = run('npx vitest run test/coverage.test.ts test/property.test.ts');
    expect(output).toMatch(/^ +Tests {2}5 passed \(5\)$/m);
    expect(status).toBe(0);
  });

  it('the commands that synod init prints are green, and red when the marked line is deleted', () => {
    const commands = Array.from(printed.matchAll(/^ {2}(.*)$/gm), ([, command = '']) => command);
    expect(commands).toHaveLength(3);
    expect(commands.map((command) => run(command).status)).toEqual([0, 0, 0]);
    damage();
    const [test, log, judged] = commands.map(run);
    repair();
    expect([test?.status, log?.status, judged?.status]).toEqual([1, 0, 1]);
    expect(test?.output).toContain('Pay("alice", "A1")');
    expect(judged?.output).toContain('Tickets does not allow Pay(alice, A1) here');
    expect(judged?.output).toContain('false: held[s] = b  (left is "bob", right is "alice")');
  });

  it('the workflow of synod init says that it needs to know where synod comes from, is green, and red', () => {
    const workflow = join(project, '.github/workflows/synod.yml');
    const job = { folder: project };
    const text = readFileSync(workflow, 'utf8');
    expect(text.match(/^.*<-.*$/gm)).toHaveLength(2);
    const unknown = runWorkflow(workflow, job);
    expect(unknown.output).toContain('say in the line marked <- where npm gets synod from');
    expect([unknown.step, unknown.status === 0]).toEqual(['Install synod', false]);

    writeFileSync(workflow, text.replace(/SYNOD: ""(?= # <-)/, `SYNOD: ${JSON.stringify(tarball)}`));
    const green = runWorkflow(workflow, job);
    expect(green.status, green.output).toBe(0);
    expect(green.leftOut.map((action) => action.replace(/@.*/, ''))).toEqual([
      'actions/checkout',
      'actions/setup-node',
      'actions/upload-artifact',
    ]);
    damage();
    const red = runWorkflow(workflow, { ...job, without: 'Install synod' });
    repair();
    expect([red.step, red.status]).toEqual(['Check the log against the specification', 1]);
    expect(red.output).toMatch(/^::error file=synod\/trace\.ndjson,line=5[,:].*Pay\(alice, A1\)/m);
    expect(readFileSync(join(project, 'synod/report.xml'), 'utf8')).toContain('<failure');
    expect(readFileSync(join(project, 'synod/report.html'), 'utf8')).toContain('<html');
  });

  it('the Action judges a log, or several of one run', () => {
    const env = { RUNNER_TEMP: join(place, 'runner') };
    const act = (inputs: Readonly<Record<string, string>>, without?: string) =>
      runAction(join(root, 'action.yml'), {
        folder: project,
        env,
        inputs: { package: standIn, ...inputs },
        ...(without === undefined ? {} : { without }),
      });
    run('node synod/run.mjs');
    const one = act({ traces: 'synod/trace.ndjson', spec: 'synod/Tickets.tla' });
    expect(one.status, one.output).toBe(0);
    expect(one.output).toMatch(/ conforms$/m);

    expect(run('npx tsx src/run.ts --broken hasty-coordinator --out traces').status).toBe(0);
    const logs = { traces: 'traces/*.ndjson', graph: 'export', spec: 'TwoPhase.tla', cfg: 'MCTwoPhase.cfg' };
    const several = act({ ...logs, together: 'true' }, 'Install synod');
    expect(several.status, several.output).toBe(1);
    expect(several.output).toMatch(/^::error file=traces\/coordinator\.ndjson,line=5[,:].*Decide\(commit\)/m);
    expect(readFileSync(join(project, 'synod-report/report.html'), 'utf8')).toContain('<html');

    const mistyped = act({ ...logs, together: 'yes' }, 'Install synod');
    expect([mistyped.status, mistyped.output.trim().split('\n').at(-1)]).toEqual([
      2,
      'synod: together must be true or false, not yes',
    ]);
  });
});
