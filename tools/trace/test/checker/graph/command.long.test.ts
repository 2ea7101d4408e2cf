import { spawn, spawnSync } from 'node:child_process';
import {
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { main, root, synod } from '../../synod.js';

const slow = { timeout: 60_000 };
const paxosOne = join(root, 'traces/tlc/MCPaxosOne');
const fixture = (name: string): string => join(root, 'packages/checker/tla/fixtures', name);

let dir = '';
beforeEach(() => {
  dir = mkdtempSync(join(realpathSync(tmpdir()), 'synod-graph-'));
});
afterEach(() => rmSync(dir, { recursive: true, force: true }));

describe('synod graph', () => {
  it('writes NDJSON, and warns about missing information on standard error', slow, async () => {
    const run = await synod(['graph', fixture('ConST-tlc173.out'), '--variables', 'x, o']);
    expect(run.status, run.stderr).toBe(0);
    expect(run.stdout.split('\n')).toHaveLength(1 + 6 + 13 + 1);
    expect(run.stderr).toMatch(
      /^synod: warning: .*ConST-tlc173\.out: the file does not identify the initial states.*\n$/,
    );
  });

  it('reads standard input, compressed or not', slow, async () => {
    const direct = (await synod(['graph', join(paxosOne, 'steps.dot.gz')])).stdout;
    const piped = spawnSync(process.execPath, [main, 'graph', '-'], {
      input: readFileSync(fixture('ConL-tlchead.dot')),
    });
    expect(piped.stdout.toString()).toBe((await synod(['graph', fixture('ConL-tlchead.dot')])).stdout);
    const bytes = readFileSync(join(paxosOne, 'steps.dot.gz'));
    const compressed = spawnSync(process.execPath, [main, 'graph', '-'], { input: bytes });
    expect(compressed.stdout.toString().split('\n')).toHaveLength(direct.split('\n').length);
    const truncated = spawnSync(process.execPath, [main, 'graph', '-'], { input: bytes.subarray(0, 900) });
    expect(truncated.status).toBe(2);
    expect(truncated.stderr.toString()).toBe('synod: standard input: The gzip file is truncated.\n');
  });

  it('replaces the output file through a symlink, and writes to a device', slow, async () => {
    const out = join(dir, 'graph.json');
    const link = join(dir, 'link.json');
    writeFileSync(out, 'old');
    symlinkSync(out, link);
    const run = await synod(['graph', paxosOne, '--to', 'json', '--out', link]);
    expect(run).toEqual({ status: 0, stdout: '', stderr: '' });
    expect((JSON.parse(readFileSync(out, 'utf8')) as { states: unknown[] }).states).toHaveLength(25);
    expect(readdirSync(dir).toSorted()).toEqual(['graph.json', 'link.json']);
    expect((await synod(['graph', paxosOne, '--out', '/dev/null'])).status).toBe(0);
  });

  it('leaves the output file unchanged on failure', slow, async () => {
    const out = join(dir, 'graph.ndjson');
    writeFileSync(out, 'old');
    writeFileSync(join(dir, 'cut.dot'), readFileSync(fixture('ConL-tlc174.dot')).subarray(0, 900));
    expect((await synod(['graph', join(dir, 'cut.dot'), '--out', out])).status).toBe(2);
    expect(readFileSync(out, 'utf8')).toBe('old');
    expect(readdirSync(dir).toSorted()).toEqual(['cut.dot', 'graph.ndjson']);
  });

  it('prints statistics while writing the graph to a file', slow, async () => {
    const out = join(dir, 'graph.ndjson');
    const run = await synod(['graph', paxosOne, '--stats', '--json', '--out', out]);
    expect(JSON.parse(run.stdout)).toMatchObject({ format: 1, states: 25, steps: 81, depth: 9 });
    expect(existsSync(out)).toBe(true);
    const dump = (await synod(['graph', fixture('Val-tlc174.dump'), '--stats'])).stdout;
    expect(dump).toContain('\nstates                         77\ninitial states                  –\n');
  });

  it('exits cleanly when the reader closes the pipe', slow, async () => {
    const child = spawn(process.execPath, [main, 'graph', join(root, 'traces/tlc/MCPaxosTiny')]);
    const errors: string[] = [];
    child.stderr.on('data', (text) => errors.push(String(text)));
    child.stdout.once('data', () => child.stdout.destroy());
    const status = await new Promise((resolve) => child.on('close', resolve));
    expect({ status, errors }).toEqual({ status: 0, errors: [] });
  });

  it('writes a trace as ITF', slow, async () => {
    const trace = await synod(['graph', fixture('BadL.json'), '--to', 'itf']);
    expect(JSON.parse(trace.stdout)).toMatchObject({ vars: ['o', 'x'], loop: 2 });
    const path = await synod(['graph', paxosOne, '--to', 'itf', '--path', 'maxVal = (a1 :> v1)']);
    expect((JSON.parse(path.stdout) as { states: unknown[] }).states).toHaveLength(5);
  });
});

describe('synod graph reports a one-line error for', () => {
  it.each<[string, readonly string[], RegExp]>([
    [
      'a misspelled format',
      [paxosOne, '--to', 'jsn'],
      /unknown format jsn, did you mean json\? \(ndjson, json, itf, dot\)/,
    ],
    ['an unknown format', [paxosOne, '--to', 'svg'], /unknown format svg \(ndjson/],
    ['no file', [], /missing required argument 'file'/],
    ['a missing file', ['nowhere.dot'], /nowhere\.dot: No such file/],
    [
      'an unknown kind of file',
      [join(root, 'LICENSE')],
      /LICENSE: This is not a state graph or an error trace in a known format/,
    ],
    [
      '--to itf on a graph without --path',
      [paxosOne, '--to', 'itf'],
      /MCPaxosOne: An ITF file holds a single trace.*--path/,
    ],
    [
      'an unknown state',
      [paxosOne, '--to', 'itf', '--path', '25'],
      /state 25 does not exist; states are numbered from 0 to 24/,
    ],
    [
      '--path on a file without transitions',
      [fixture('Val-tlc174.dump'), '--to', 'itf', '--path', '1'],
      /does not contain transitions/,
    ],
    [
      '--path on a file without initial states',
      [fixture('ConST-tlc173.out'), '--to', 'itf', '--path', '1'],
      /does not identify the initial states/,
    ],
    ['--path without --to itf', [paxosOne, '--path', '3'], /--path requires --to itf/],
    ['--json without --stats', [paxosOne, '--json'], /--json requires --stats/],
    [
      'a graph and statistics both on standard output',
      [paxosOne, '--stats', '--to', 'dot'],
      /use --out to write the graph to a file/,
    ],
    ['a directory as the output file', [paxosOne, '--out', root], /Cannot write the file: EISDIR/],
    [
      'a missing output directory',
      [paxosOne, '--out', '/nowhere/graph'],
      /\/nowhere\/graph: Cannot write the file: ENOENT/,
    ],
  ])('%s', slow, async (_, args, message) => {
    const run = await synod(['graph', ...args]);
    expect(run.status, run.stderr).toBe(2);
    // With --json, the failure must also be reported as JSON.
    expect(run.stdout).toMatch(args.includes('--json') ? /"exitCode": 2/ : /^$/);
    const lines = run.stderr
      .trimEnd()
      .split('\n')
      .filter((line) => !line.startsWith('synod: warning: '));
    expect(lines).toEqual([expect.stringMatching(message)]);
  });
});
