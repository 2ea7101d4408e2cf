import { describe, expect, it } from 'vitest';
import { expectOneLine, synod } from './synod.js';

describe('an invalid command line gives a one-line error', () => {
  it.each<[string, readonly string[], RegExp]>([
    [
      'a model without a committed export',
      ['conform', 'MCPaxosSmall'],
      /too large to commit; use "synod conform MCPaxosSmall --tlc"/,
    ],
    [
      'an unknown model',
      ['conform', 'MCPaxosTiney'],
      /unknown model MCPaxosTiney; did you mean MCPaxosTiny\?/,
    ],
    ['an unknown command', ['chek'], /unknown command 'chek' \(Did you mean check\?\)/],
    ['an unknown option', ['check', '--jsn'], /unknown option '--jsn'/],
    [
      'an option before its subcommand',
      ['locks', '--config', 'synod.json', 'list'],
      /unknown option '--config'; options must follow a subcommand \(list, leader, break\)$/m,
    ],
    ['a missing argument', ['show', 'MCPaxosTiny'], /missing required argument 'state'/],
    [
      'an unknown state',
      ['show', 'MCPaxosOne', '25'],
      /state 25 does not exist; states are numbered from 0 to 24/,
    ],
    ['an unknown variable', ['show', 'MCPaxosOne', 'maxBall = 1'], /unknown variable maxBall/],
    ['an unreachable state', ['show', 'MCPaxosOne', 'maxBal = (a1 :> 7)'], /no reachable state/],
    ['a directory that is not a project', ['--project', '/', 'models'], /models\.json/],
    [
      'a report that cannot be written',
      ['conform', 'MCPaxosOne', '--junit', 'package.json/report.xml'],
      /report\.xml: cannot write/,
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
