import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { slow } from '../validate/fixtures.js';
import { createGenerateFixture, dumpOf, edge } from './fixtures.js';

const { dir, write, files, run } = createGenerateFixture();
write('line.dot', dumpOf(2, 1, [edge(0, 1, 'A')]));
write('still.dot', dumpOf(2, 2, []));
write('stuck.dot', dumpOf(3, 1, [edge(1, 2, 'A')]));
write('trace.ndjson', '{"trace":1,"spec":"A"}\n{"action":"A"}\n');
mkdirSync(join(dir, 'used'));
write('used/notes.txt', 'mine');

const validArgs = ['--graph', 'line.dot', '--cover', 'steps'];

describe('bad input exits with 2 and a one-line error', () => {
  it.each<[string, readonly string[], string | RegExp]>([
    ['a missing --cover', ['--graph', 'line.dot'], /--cover <kind>' not specified/],
    [
      'an invalid --cover',
      ['--graph', 'line.dot', '--cover', 'paths'],
      /Allowed choices are actions, states, steps/,
    ],
    [
      'no graph',
      ['--cover', 'steps'],
      /^no specification given: use --spec FILE.* --graph FILE .* or --model NAME/,
    ],
    [
      'a model and a graph',
      [...validArgs, '--model', 'MCPaxosTiny'],
      'specify either --model or --graph, not both',
    ],
    ['an unknown model', ['--cover', 'steps', '--model', 'MCPaxosTinny'], /did you mean MCPaxosTiny\?$/],
    [
      'a model without an export',
      ['--cover', 'steps', '--model', 'MCPaxosSmall'],
      'the export of MCPaxosSmall is not bundled; create it with "synod export MCPaxosSmall --out DIR", then use --graph DIR/MCPaxosSmall instead of --model',
    ],
    [
      'a module for a bundled model',
      ['--cover', 'steps', '--model', 'MCPaxosTiny', '--spec', 'A.tla'],
      /cannot be used with --model/,
    ],
    ['a missing graph', ['--graph', 'gone.dot', '--cover', 'steps'], /^gone\.dot: /],
    ['a trace given as the graph', ['--graph', 'trace.ndjson', '--cover', 'steps'], /^trace\.ndjson/],
    [
      'a graph without steps',
      ['--graph', 'still.dot', '--cover', 'states'],
      'still.dot: cannot generate behaviours: the graph has no transitions',
    ],
    [
      'a graph whose steps cannot be reached',
      ['--graph', 'stuck.dot', '--cover', 'steps'],
      'stuck.dot: cannot generate behaviours: no initial state of the graph has an outgoing transition',
    ],
    ['a length of zero', [...validArgs, '--max-length', '0'], /--max-length.* a positive integer/],
    ['a fractional length', [...validArgs, '--max-length', '1.5'], /--max-length.* a positive integer/],
    [
      'an invalid --observe',
      [...validArgs, '--out', 'new', '--observe', 'some'],
      /Allowed choices are all, changed, none/,
    ],
    [
      '--observe without --out',
      [...validArgs, '--observe', 'all'],
      '--observe requires --out: it selects the variables in the written traces',
    ],
    [
      'a non-empty output directory',
      [...validArgs, '--out', 'used'],
      'used: the directory must be new or empty, but it contains notes.txt; remove it, or choose another with --out',
    ],
    [
      'a file as the output directory',
      [...validArgs, '--out', 'line.dot'],
      'line.dot: --out must be a directory, but this is a file',
    ],
    [
      'an output directory below a file',
      [...validArgs, '--out', 'line.dot/new'],
      /^line\.dot\/new: Cannot write to the directory: ENOTDIR/,
    ],
  ])('%s', slow, async (_, args, message) => {
    const before = files('.');
    const { status, stdout, stderr } = await run('generate', ...args);
    expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
    expect(stderr).toMatch(/^(synod: warning: [^\n]*\n)*synod: [^\n]*\n$/);
    const actual = (stderr.trimEnd().split('\n').at(-1) ?? '').slice('synod: '.length);
    const matches = typeof message === 'string' ? actual === message : message.test(actual);
    expect(matches, actual).toBe(true);
    expect(files('.')).toEqual(before);
    expect(files('used')).toEqual(['notes.txt']);
  });
});
