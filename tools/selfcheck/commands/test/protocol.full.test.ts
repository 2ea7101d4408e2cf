import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import {
  protocolExitCode,
  protocolMarkdown,
  runProtocolMutants,
  seededBugs,
  undetectableBugs,
} from '@synod/mutants';
import { describe, expect, it } from 'vitest';
import { type Run } from '../../../trace/test/synod.js';
import { selfcheck } from './selfcheck.js';

const project = fileURLToPath(new URL('../../../..', import.meta.url));

const command = (...args: string[]): Promise<Run> => selfcheck(['mutants', '--protocol', ...args]);

const bug = seededBugs.find(({ id }) => id === 'acceptor/promise-lower');
const [undetectable] = undetectableBugs;
if (bug === undefined || undetectable === undefined) throw new Error('the catalogue has changed');

describe('a run of protocol mutants', () => {
  const options = { project, seeds: 30, hidden: [] };

  it('does not depend on the number of workers', async () => {
    const chosen = seededBugs.filter(({ id }) => id.startsWith('quorum/')).slice(0, 2);
    const [one, two] = await Promise.all(
      [1, 2].map((workers) => runProtocolMutants({ ...options, mistakes: chosen, workers })),
    );
    expect(one?.results).toEqual(two?.results);
    expect(one?.deployed).toEqual(two?.deployed);
  });

  it('exits with 1 for a survivor, and for an "undetectable" mutant that is killed or behaves differently', async () => {
    const [patch] = bug.patches;
    const noOp = { ...bug, patches: [{ ...bug.patches[0], replace: patch?.find } as never] };
    const wronglyProved = { ...bug, proof: 'It cannot.' };
    const refuted = {
      ...undetectable,
      id: 'acceptor/votes-twice',
      patches: [{ file: 'acceptor.js', find: 'if (isDuplicate)', replace: 'if (false)' }],
    };
    const report = await runProtocolMutants({
      ...options,
      mistakes: [noOp],
      hidden: [wronglyProved, refuted],
      workers: 1,
    });
    expect(report.results.map(({ outcome }) => outcome)).toEqual(['survived', 'stale', 'refuted']);
    expect(report.deployed.filter(({ isAccepted }) => !isAccepted)).toEqual([]);
    expect(report.results.map((result) => protocolExitCode({ ...report, results: [result] }))).toEqual([
      1, 1, 1,
    ]);
  });

  it('rejects a patch that does not apply', async () => {
    const outdated = { ...bug, patches: [{ file: 'ballot.js', find: 'gone', replace: '' }] };
    await expect(runProtocolMutants({ ...options, mistakes: [outdated] })).rejects.toMatchObject({
      code: 'file-changed',
    });
  });
});

describe('npm run selfcheck -- mutants --protocol', () => {
  it('reports which check detected each bug, with the false conjunct', async () => {
    const { status, stdout, stderr } = await command('--only', 'acceptor/promise-lower');
    expect(stderr).toBe('');
    expect(stdout).toMatch(/^acceptor\/promise-lower {2}three nodes\n {2}Promises every ballot/);
    expect(stdout).toMatch(
      /^ {2}validation, run \d+: (?:action not enabled|parameter mismatch): event \d+, Phase1b\(n\d\): /m,
    );
    expect(stdout).toMatch(/^ {4}false: m\.bal > maxBal\[a\] \(.*Paxos\.tla:\d+\)$/m);
    expect(stdout).toMatch(/^unmodified protocol: \d+ runs? in 1 cluster, all passed$/m);
    expect(stdout).toMatch(/^1 seeded bug, 0 missed, 1 detected within \d+ runs?, in \d+ s$/m);
    expect(status).toBe(0);
  });

  it('prints the result as JSON', async () => {
    const { status, stdout } = await command('--only', 'quorum/one-less', '--json');
    expect(JSON.parse(stdout)).toMatchObject({
      format: 1,
      exitCode: 0,
      mutants: [
        {
          id: 'quorum/one-less',
          outcome: 'caught',
          trial: { validation: { seed: expect.any(Number), sentence: expect.any(String) } },
        },
      ],
      deployed: [{ scenario: 'three nodes', isAccepted: true }],
    });
    expect(status).toBe(0);
  });

  it('exits with 1 if a bug is not detected within the given number of seeds', async () => {
    const { status, stdout } = await command('--only', 'proposer/most-frequent', '--seeds', '1');
    expect(stdout).toMatch(/^ {2}survived 1 run$/m);
    expect(status).toBe(1);
  });

  it('lists the bugs without running them', async () => {
    const { status, stdout } = await command('--list');
    expect(stdout.trimEnd().split('\n')).toHaveLength(seededBugs.length + undetectableBugs.length);
    expect(status).toBe(0);
  });

  it.each([
    [['--only', 'no-such-bug'], /^synod: no seeded bug ID contains "no-such-bug"/],
    [['--seeds', '0'], /^synod: --seeds: expected an integer from 1 to 1,000,000, got "0"\n$/],
    [['--seeds', 'many'], /^synod: --seeds: expected an integer/],
  ])('rejects %j with a one-line error', async (args, message) => {
    const { status, stdout, stderr } = await command(...args);
    expect([status, stdout]).toEqual([2, '']);
    expect(stderr).toMatch(message);
  });

  it.each(['--seeds=3', '--markdown'])('is required for %s', async (option) => {
    const { status, stderr } = await selfcheck(['mutants', option]);
    expect(stderr).toMatch(/^synod: --\w+ requires --protocol\n$/);
    expect(status).toBe(2);
  });

  it('generates the list in tools/selfcheck/mutants/seeded-bugs.md', () => {
    const page = readFileSync(new URL('../../mutants/seeded-bugs.md', import.meta.url), 'utf8');
    expect(page).toBe(protocolMarkdown());
  });
});
