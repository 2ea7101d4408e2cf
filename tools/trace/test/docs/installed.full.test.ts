import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { packRootPackage } from '../../../dev/setup/test/tarballs.js';
import { root } from '../synod.js';
import { runAction, runWorkflow } from './workflow.js';

// Copies an example out of the repository as a standalone TypeScript project with vitest, installs synod there and runs
// `synod init`.
describe('in a standalone project, installed from a tarball,', { timeout: 600_000 }, () => {
  const scratch = mkdtempSync(join(realpathSync(tmpdir()), 'synod-installed-'));
  const project = join(scratch, 'two-phase-commit');
  const program = join(project, 'synod/tickets.mjs');
  let tarball = '';
  let wrapperTarball = '';
  let printed = '';
  let original = '';

  const run = (command: string): { readonly status: number | null; readonly output: string } => {
    const { GITHUB_ACTIONS: _, ...env } = process.env;
    const options = { cwd: project, encoding: 'utf8', env: { ...env, NO_COLOR: '1' } } as const;
    const { status, stdout, stderr } = spawnSync('bash', ['-c', command], options);
    return { status, output: stdout + stderr };
  };
  /** Deletes the line that the example tells the user to delete. */
  const injectBug = (): void =>
    writeFileSync(program, original.replace(/(\/\/ Delete the next line.*\n).*\n/, '$1'));
  const repair = (): void => writeFileSync(program, original);

  /** Packs a small wrapper around the synod installed above, because installing it again would double the test time. */
  const packWrapper = (): string => {
    const dir = join(scratch, 'stand-in');
    const installed = join(project, 'node_modules/synod/dist/trace/dist/bundle/synod.cjs');
    mkdirSync(dir);
    writeFileSync(
      join(dir, 'package.json'),
      JSON.stringify({ name: 'synod', version: '0.0.1', bin: 'synod.cjs' }),
    );
    writeFileSync(join(dir, 'synod.cjs'), `#!/usr/bin/env node\nrequire(${JSON.stringify(installed)});\n`);
    const { status, output } = run(`npm pack --silent --pack-destination ${scratch} ${dir}`);
    if (status !== 0) throw new Error(output);
    return join(scratch, output.trim());
  };

  beforeAll(async () => {
    tarball = await packRootPackage(scratch);
    cpSync(join(root, 'examples/two-phase-commit'), project, {
      recursive: true,
      filter: (file) => !file.endsWith('node_modules'),
    });
    mkdirSync(join(project, '.git'));
    for (const command of [
      `npm install --no-audit --no-fund --save-dev ${tarball}`,
      'node_modules/.bin/synod init',
    ]) {
      const { status, output } = run(command);
      if (status !== 0) throw new Error(output);
      printed = output;
    }
    original = readFileSync(program, 'utf8');
    wrapperTarball = packWrapper();
  }, 600_000);
  afterAll(() => rmSync(scratch, { recursive: true, force: true }));

  it('the example compiles, and its shorter tests pass', () => {
    expect(run('npx tsc -p .')).toEqual({ status: 0, output: '' });
    // example-pages.full.test.ts runs all of the example's tests.
    const { status, output } = run('npx vitest run test/coverage.test.ts test/property.test.ts');
    expect(output).toMatch(/^ +Tests {2}6 passed \(6\)$/m);
    expect(status).toBe(0);
  });

  it('the commands that synod init prints pass, and fail once the marked line is deleted', () => {
    const commands = Array.from(printed.matchAll(/^ {2}(.*)$/gm), ([, command = '']) => command);
    expect(commands).toHaveLength(3);
    expect(commands.map((command) => run(command).status)).toEqual([0, 0, 0]);
    injectBug();
    const [test, traceRun, validation] = commands.map(run);
    repair();
    expect([test?.status, traceRun?.status, validation?.status]).toEqual([1, 0, 1]);
    expect(test?.output).toContain('Pay("alice", "A1")');
    expect(validation?.output).toContain('Tickets does not allow Pay(alice, A1) here');
    expect(validation?.output).toContain('false: held[s] = b  (left is "bob", right is "alice")');
  });

  it("the README's program prints what its last comment shows", () => {
    const readme = readFileSync(join(project, 'node_modules/synod/README.md'), 'utf8');
    const [, name = '', source = ''] = /^```js (\S+)\n(.*?)^```/ms.exec(readme) ?? [];
    writeFileSync(join(project, name), source);
    expect(run(`node ${name}`)).toEqual({ status: 0, output: source.split(' // ').at(-1) });
  });

  // install.full.test.ts starts the store, because two clusters at once would compete for its ports.
  it.each([
    ['Learn', /^0 of \d+ passed\. Next: 1\.1 /m],
    ['Check your system', /^synod\/trace\.ndjson .* conforms$/m],
  ])("the README's commands under %s reach a first result in an empty directory", (heading, result) => {
    const readme = readFileSync(join(project, 'node_modules/synod/README.md'), 'utf8');
    const [, commands] = new RegExp(`^## ${heading}\\n\\n\`\`\`sh\\n(.*?)\`\`\``, 'ms').exec(readme) ?? [];
    const setup = 'set -e; PATH="$PWD/node_modules/.bin:$PATH"; cd "$(mktemp -d empty.XXXXXX)"; mkdir .git';
    const { status, output } = run(`${setup}\necho q | {\n${commands}}`);
    expect(output).toMatch(result);
    expect(status, output).toBe(0);
  });

  it('the generated workflow fails until SYNOD is set, then passes, and fails with the bug', () => {
    const workflow = join(project, '.github/workflows/synod.yml');
    const job = { dir: project };
    const text = readFileSync(workflow, 'utf8');
    expect(text.match(/^.*<-.*$/gm)).toHaveLength(1);
    const unconfigured = runWorkflow(workflow, job);
    expect(unconfigured.output).toContain('set SYNOD in this workflow');
    expect([unconfigured.step, unconfigured.status === 0]).toEqual(['Install synod', false]);

    writeFileSync(workflow, text.replace(/SYNOD: ""(?= # <-)/, `SYNOD: ${JSON.stringify(tarball)}`));
    const passing = runWorkflow(workflow, job);
    expect(passing.status, passing.output).toBe(0);
    expect(passing.skipped.map((action) => action.replace(/@.*/, ''))).toEqual([
      'actions/checkout',
      'actions/setup-node',
      'actions/upload-artifact',
    ]);
    injectBug();
    const failing = runWorkflow(workflow, { ...job, skippedStep: 'Install synod' });
    repair();
    expect([failing.step, failing.status]).toEqual(['Validate the trace against the specification', 1]);
    expect(failing.output).toMatch(/^::error file=synod\/trace\.ndjson,line=5[,:].*Pay\(alice, A1\)/m);
    expect(readFileSync(join(project, 'synod/report.xml'), 'utf8')).toContain('<failure');
    expect(readFileSync(join(project, 'synod/report.html'), 'utf8')).toContain('<html');
  });

  it('the GitHub Action validates one trace, or several traces of one run', () => {
    const env = { RUNNER_TEMP: join(scratch, 'runner') };
    const runSynodAction = (inputs: Readonly<Record<string, string>>, skippedStep?: string) =>
      runAction(join(root, 'action.yml'), {
        dir: project,
        env,
        inputs: { package: wrapperTarball, ...inputs },
        ...(skippedStep === undefined ? {} : { skippedStep }),
      });
    run('node synod/run.mjs');
    const single = runSynodAction({ traces: 'synod/trace.ndjson', spec: 'synod/Tickets.tla' });
    expect(single.status, single.output).toBe(0);
    expect(single.output).toMatch(/ conforms$/m);

    expect(run('npx tsx src/run.ts --broken hasty-coordinator --out traces').status).toBe(0);
    const traceInputs = {
      traces: 'traces/*.ndjson',
      graph: 'export',
      spec: 'TwoPhase.tla',
      cfg: 'MCTwoPhase.cfg',
    };
    const multiTrace = runSynodAction({ ...traceInputs, together: 'true' }, 'Install synod');
    expect(multiTrace.status, multiTrace.output).toBe(1);
    expect(multiTrace.output).toMatch(
      /^::error file=traces\/coordinator\.ndjson,line=5[,:].*Decide\(commit\)/m,
    );
    expect(readFileSync(join(project, 'synod-report/report.html'), 'utf8')).toContain('<html');

    const mistyped = runSynodAction({ ...traceInputs, together: 'yes' }, 'Install synod');
    expect([mistyped.status, mistyped.output.trim().split('\n').at(-1)]).toEqual([
      2,
      'synod: together must be true or false, not yes',
    ]);
  });
});
