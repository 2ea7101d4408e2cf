import { formatError, InputError } from '@synod/tla';
import { CommanderError } from 'commander';
import { describe, expect, it, vi } from 'vitest';
import { program } from '../../../src/program.js';
import { slow, validate } from './fixtures.js';

/** Returns the error that the options cause before any file is read. */
async function optionError(options: string): Promise<string> {
  try {
    const args = ['validate', 'trace.ndjson', ...options.split(' ')];
    await program(() => {}).parseAsync(args, { from: 'user' });
  } catch (error) {
    if (error instanceof InputError) return formatError(error);
    if (error instanceof CommanderError) return error.message;
    throw error;
  }
  return 'nothing';
}

describe('options', () => {
  it.each([
    ['--model M --graph g', 'specify either --model or --graph, not both'],
    [
      '--graph g --engine model',
      '--engine model supports only bundled specifications: use --model instead of --graph',
    ],
    ['--model M --spec s.tla', '--spec cannot be used with --model: a bundled model has its own module'],
    ['--model M --cfg s.cfg', '--cfg requires --spec or --graph'],
    ['--model M --tlc-output l', '--tlc-output and --variables require --graph'],
    ['--model M --variables x,y', '--tlc-output and --variables require --graph'],
    [
      '--graph g --ballots 3',
      "--ballots applies only to --engine model: other engines use their model's ballots",
    ],
    [
      '--model M --engine graph --ballots 3',
      "--ballots applies only to --engine model: other engines use their model's ballots",
    ],
    ['- - --model M', 'standard input (-) can be read only once'],
    ['other.ndjson --follow', '--follow requires exactly one trace'],
    ['--together --follow', '--follow requires exactly one trace'],
    [
      '--model M --follow --engine tlc',
      '--follow requires --engine graph, model or spec: TLC validates only complete traces',
    ],
    [
      '--engine fast',
      "error: option '--engine <name>' argument 'fast' is invalid. Allowed choices are graph, model, spec, tlc, window.",
    ],
    [
      '--ballots -1',
      "error: option '--ballots <n>' argument '-1' is invalid. Expected a non-negative integer.",
    ],
    [
      '--max-frontier 1.5',
      "error: option '--max-frontier <n>' argument '1.5' is invalid. Expected a non-negative integer.",
    ],
    [
      '--timeout 0',
      "error: option '--timeout <seconds>' argument '0' is invalid. Expected a positive number of seconds.",
    ],
    ['--grph g', "error: unknown option '--grph'\n(Did you mean --graph?)"],
  ])('%s', async (options, message) => {
    expect(await optionError(options)).toBe(message);
  });

  it('are rejected with a one-line error and exit code 2', slow, async () => {
    const run = await validate(['trace.ndjson', '--grph', 'g']);
    expect(run).toEqual({
      status: 2,
      stdout: '',
      stderr: "synod: unknown option '--grph' (Did you mean --graph?)\n",
    });
  });

  it('are listed in the help, and a trace is required', async () => {
    const written: string[] = [];
    const write = vi
      .spyOn(process.stdout, 'write')
      .mockImplementation((text) => written.push(String(text)) > 0);
    const result = await optionError('--help').finally(() => write.mockRestore());
    expect(result).toBe('(outputHelp)');
    const help = written.join('');
    for (const option of ['--together', '--suggest-hidden', '--max-frontier <n>', '--html <file>']) {
      expect(help).toContain(`  ${option} `);
    }
    expect(help.replaceAll(/\s+/g, ' ')).toContain('Exit codes: 0 checked and holds, 1 violation found');
    await expect(program(() => {}).parseAsync(['validate'], { from: 'user' })).rejects.toThrow(
      "missing required argument 'trace'",
    );
  });
});
