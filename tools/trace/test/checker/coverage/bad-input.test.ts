import { describe, expect, it } from 'vitest';
import { root } from '../../synod.js';
import { recorded, slow } from '../validate/fixtures.js';
import { createLampFixture } from './lamp.js';

const { coverage } = createLampFixture();

describe('bad input exits with 2 and a one-line error', () => {
  it.each<[string, readonly string[], string | RegExp]>([
    ['no trace', [], 'no traces given: specify trace files, or reports with --merge'],
    [
      'a directory without traces',
      ['empty'],
      'empty: No traces found in this directory. Trace file names end in .ndjson, .jsonl, .json, .log or .txt, optionally followed by .gz.',
    ],
    [
      'a model and a graph',
      ['on.ndjson', '--graph', 'lamp.graph.ndjson', '--model', 'MCPaxosTiny'],
      'specify either --model or --graph, not both',
    ],
    ['an unknown model', ['on.ndjson', '--model', 'MCPaxosTinny'], /MCPaxosTinny/],
    [
      'a model without an export',
      ['on.ndjson', '--model', 'MCPaxosSmall'],
      'the export of MCPaxosSmall is not bundled; create it with "synod export MCPaxosSmall --out DIR", then use --graph DIR/MCPaxosSmall instead of --model',
    ],
    ['a missing graph', ['on.ndjson', '--graph', 'gone.dot'], /^gone\.dot: /],
    ['a trace given as the graph', ['on.ndjson', '--graph', 'on.ndjson'], /^on\.ndjson/],
    [
      'a module for a bundled model',
      ['on.ndjson', '--model', 'MCConsensus', '--spec', 'A.tla'],
      /cannot be used with --model/,
    ],
    ['standard input twice', ['-', '-'], 'standard input (-) can be read only once'],
    ['a percentage above 100', ['on.ndjson', '--min-steps', '101'], /--min-steps.* 0 to 100/],
    ['a percentage below 0', ['on.ndjson', '--min-states', '-1'], /--min-states.* 0 to 100/],
    ['a non-numeric percentage', ['on.ndjson', '--min-actions', 'all'], /--min-actions.* 0 to 100/],
    [
      'the same file for --out and --html',
      ['on.ndjson', '--out', 'x', '--html', 'x'],
      '--out and --html must be different files',
    ],
    ['a missing mapping', ['on.ndjson', '--map', 'gone.json'], /^gone\.json: /],
  ])('%s', slow, async (_, args, message) => {
    const { status, stdout, stderr } = await coverage(args);
    expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
    expect(stderr).toMatch(/^synod: [^\n]*\n$/);
    const actual = stderr.slice('synod: '.length).trimEnd();
    const matches = typeof message === 'string' ? actual === message : message.test(actual);
    expect(matches, actual).toBe(true);
  });

  it('no graph and no model', slow, async () => {
    const { status, stderr } = await coverage([recorded('paxos.ndjson'), '--model', ''], { cwd: root });
    expect(status).toBe(2);
    expect(stderr).toMatch(/^synod: [^\n]*\n$/);
  });

  it('only unreadable traces, with one error line for each', slow, async () => {
    const { status, stdout, stderr } = await coverage(['cut.ndjson']);
    expect(stderr).toBe(
      'synod: cut.ndjson:2: this line is not JSON, or it is truncated; expected one JSON object per line.\n',
    );
    expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
  });
});
