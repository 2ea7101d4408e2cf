import { describe, expect, it } from 'vitest';
import { expectOneLine, synod } from './synod.js';

describe('an invalid command line gives a one-line error', () => {
  it.each<[string, readonly string[], RegExp]>([
    [
      'a model whose export is not kept',
      ['check', 'MCPaxosSmall'],
      /too large to be kept: use "check MCPaxosSmall --tlc"/,
    ],
    ['a model', ['check', 'MCPaxosTiney'], /no model MCPaxosTiney; did you mean MCPaxosTiny\?/],
    ['a command', ['chek'], /unknown command 'chek' \(Did you mean check\?\)/],
    ['an option', ['check', '--jsn'], /unknown option '--jsn'/],
    [
      'an option in front of its command',
      ['locks', '--config', 'synod.json', 'list'],
      /unknown option '--config': options stand behind a command, which is list, leader, break$/m,
    ],
    ['an argument too few', ['show', 'MCPaxosTiny'], /missing required argument 'state'/],
    [
      'a state that there is not',
      ['show', 'MCPaxosOne', '25'],
      /no state 25; states are numbered from 0 to 24/,
    ],
    ['a variable that there is not', ['show', 'MCPaxosOne', 'maxBall = 1'], /maxBall is not a variable/],
    ['a state that is not reached', ['show', 'MCPaxosOne', 'maxBal = (a1 :> 7)'], /no reachable state/],
    ['a folder that is not a project', ['--project', '/', 'models'], /models\.json/],
    [
      'a report that cannot be written',
      ['check', 'MCPaxosOne', '--junit', '/nowhere/report.xml'],
      /report\.xml.*cannot be written/,
    ],
  ])('%s', async (_, args, pattern) => {
    expectOneLine(await synod(args), pattern);
  });
});

describe('colours', () => {
  it('are disabled in a pipe, whatever the CI environment sets', async () => {
    const { status, stdout } = await synod(['models'], { env: { CI: 'true', FORCE_COLOR: '1' } });
    expect(status).toBe(0);
    expect(stdout).toMatch(/^model /);
    expect(stdout).not.toContain('\u001b');
  });
});
