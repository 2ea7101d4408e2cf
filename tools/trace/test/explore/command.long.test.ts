// @module-tag linux
import { spawnSync } from 'node:child_process';
import { closeSync, existsSync, openSync } from 'node:fs';
import { setImmediate } from 'node:timers/promises';
import { openProject } from '@synod/models/internal';
import { describe, expect, it, vi } from 'vitest';
import { exploreCommand } from '../../src/checker/explore/handler.js';
import { main, root, synod } from '../synod.js';
import { explore as exploreInProcess } from './in-process.js';
import { lift, liftFile } from './lift.js';

/** Masks the parts of the output that depend on the machine. */
const masked = (text: string): string => text.replace(/(time|engine|memory) .*/g, '$1 …');

describe('synod explore', () => {
  it('finds and checks all states of a bundled model', async () => {
    const { status, stdout, stderr } = await synod(['explore', 'MCPaxosTiny']);
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
    expect(masked(stdout)).toBe(`MCPaxosTiny: all states explored, no violation found
  states   3,921 distinct, 23,563 generated, depth 17
  checked  invariants TypeOK, Inv, InductiveInv; properties ImplementsVoting, ImplementsConsensus; deadlock
  time …
  engine …
  memory …
`);
  });

  it('finds the same counts as TLC', async () => {
    for (const model of ['MCConsensus', 'MCVoting', 'MCPaxosOne', 'MCVotingInductive']) {
      const { status, stdout } = await synod(['explore', model, '--json']);
      // Counts that differ from models.json would give exit code 2.
      expect([status, JSON.parse(stdout)]).toMatchObject([0, { outcome: 'complete', model }]);
    }
  });

  it.each([1, 2, 3])('uses --workers %i even for a short search', async (threads) => {
    const { status, stdout } = await synod(['explore', 'MCPaxosTiny', '--workers', `${threads}`, '--json']);
    expect([status, JSON.parse(stdout)]).toMatchObject([0, { distinct: 3921, threads }]);
  });

  it('runs and lists only the selected checks', async () => {
    expect(await lift('SPECIFICATION Spec INVARIANT NotHigh', '--check', 'none')).toMatchObject({
      status: 0,
    });
    expect((await lift('SPECIFICATION Spec INVARIANT NotHigh', '--check', 'refinement')).stdout).toContain(
      'checked  deadlock',
    );
    expect(
      (await lift('SPECIFICATION Spec INVARIANT NotHigh', '--check', 'refinement, invariants')).status,
    ).toBe(1);
    expect((await synod(['explore', 'MCConsensus', '--check', 'all'])).stderr).toMatch(
      /Expected none, or a comma-separated list of invariants and refinement/,
    );
  });

  it('shows the shortest counterexample to an invariant, and the false conjunct', async () => {
    const { status, stdout, stderr } = await lift('SPECIFICATION Spec INVARIANT NotHigh');
    expect({ status, stderr }).toEqual({ status: 1, stderr: '' });
    expect(masked(stdout)).toBe(`invariant NotHigh is violated in the last state of this behaviour
  1. initial state
    /\\ floor = 0
    /\\ open = FALSE
  2. Up
    /\\ floor' = 1
  3. Up
    /\\ floor' = 2
  4. Door
    /\\ open' = TRUE
  false: open => floor < 2  at ${liftFile}:22

Lift: violation found
  states   7 distinct, 10 generated, depth 4
  violated invariants NotHigh
  time …
  engine …
  memory …
not checked: deadlock: not all states were explored
`);
  });

  it('reports the counterexample in JSON', async () => {
    const { status, stdout } = await lift('SPECIFICATION Spec INVARIANT NotHigh', '--json');
    expect([status, JSON.parse(stdout)]).toMatchObject([
      1,
      {
        format: 1,
        exitCode: 1,
        outcome: 'invariant',
        name: 'NotHigh',
        path: [
          { state: { floor: '0', open: 'FALSE' } },
          { step: 'Up', state: { floor: '1', open: 'FALSE' } },
          { step: 'Up', state: { floor: '2', open: 'FALSE' } },
          { step: 'Door', state: { floor: '2', open: 'TRUE' } },
        ],
        false: [{ text: 'open => floor < 2', line: 22 }],
      },
    ]);
  });

  it('shows a step that a property does not allow', async () => {
    const { status, stdout } = await lift('SPECIFICATION BadSpec PROPERTY Spec');
    expect(status).toBe(1);
    expect(stdout).toContain('property Spec is violated by the last step of this behaviour');
    expect(stdout).toContain("  4. Fall\n    /\\ floor' = 0\n");
    expect(stdout).toContain('false: ');
  });

  it('reports a deadlock unless the cfg file disables the check', async () => {
    const { status, stdout } = await lift('SPECIFICATION OnlyUp');
    expect(status).toBe(1);
    expect(stdout).toContain(
      'deadlock: the last state of this behaviour has no successor\n  1. initial state',
    );
    expect((await lift('SPECIFICATION OnlyUp CHECK_DEADLOCK FALSE')).status).toBe(0);
  });

  it('names a false ASSUME', async () => {
    const { status, stdout } = await lift('CONSTANTS Floors = {} Top <- Below SPECIFICATION Spec');
    expect(status).toBe(1);
    expect(stdout).toContain('ASSUME TopIsAFloor is false');
  });

  it('is inconclusive after an evaluation error, and shows the path to it', async () => {
    const { status, stdout, stderr } = await lift('SPECIFICATION Past');
    expect(status).toBe(2);
    expect(stdout).toContain("    /\\ floor' = 1\n");
    expect(stderr).toMatch(/^synod: .*Lift\.tla:20:\d+: .*1.*\n {2}20 \| .+\n +\| +\^\n$/);
  });

  it('stops at --limit and at --timeout', async () => {
    const limited = await lift('SPECIFICATION Endless', '--limit', '1000');
    expect(limited).toMatchObject({
      status: 2,
      stderr: 'synod: Lift: inconclusive: the number of states exceeds --limit\n',
    });
    expect(limited.stdout).toContain('states   1,001 distinct,');
    const timedOut = await lift('SPECIFICATION Endless', '--timeout', '0.2');
    expect(timedOut).toMatchObject({
      status: 2,
      stderr: 'synod: Lift: inconclusive: timed out after 0.2 seconds\n',
    });
  });

  it('applies symmetry reduction to acceptors and values with --symmetry', async () => {
    const { status, stdout } = await synod(['explore', 'MCPaxosTiny', '--symmetry']);
    expect(status).toBe(0);
    expect(stdout).toContain('MCPaxosTiny with symmetric constants: all states explored');
    expect(stdout).toContain('states   443 distinct, 2,697 generated, depth 17');
    expect(await lift('CONSTANTS Floors = {} Top = 2 SPECIFICATION Spec', '--symmetry')).toMatchObject({
      status: 2,
      stderr:
        'synod: Lift has no constant that is a small set of interchangeable model values; remove the symmetry option\n',
    });
  });

  it('reports invalid input in one line', async () => {
    const errorOutput = async (...args: readonly string[]): Promise<string> => {
      const { status, stdout, stderr } = await synod(['explore', ...args]);
      expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
      return stderr;
    };
    expect(await errorOutput('MCPaxosTinny')).toBe(
      'synod: unknown model MCPaxosTinny; did you mean MCPaxosTiny? To check your own module, specify its file: FILE.tla\n',
    );
    expect(await errorOutput('Elsewhere')).toBe(
      'synod: unknown model Elsewhere; run "synod models" to list the bundled models. To check your own module, specify its file: FILE.tla\n',
    );
    expect(await errorOutput('nowhere.tla')).toBe(
      'synod: nowhere.tla: cannot read the module: no such file\n',
    );
    expect(await errorOutput('nowhere.tla', '--config', 'specs/MCVoting.cfg')).toBe(
      'synod: nowhere.tla: cannot read the module: no such file\n',
    );
    expect(await errorOutput('MCVoting', '--workers', '0')).toBe('synod: --workers must be at least 1.\n');
  });

  it.skipIf(!existsSync('/dev/full'))('reports an output error in one line', () => {
    const full = openSync('/dev/full', 'w');
    const { status, stderr } = spawnSync(process.execPath, [main, 'explore', 'MCConsensus'], {
      cwd: root,
      encoding: 'utf8',
      stdio: ['ignore', full, 'pipe'],
    });
    closeSync(full);
    // Exit code 1 would mean a violation.
    expect(status).toBe(2);
    expect(stderr).toMatch(/^synod: cannot write to standard output: ENOSPC.*\n$/);
  });

  it('--continue prints every counterexample, and lists them in JSON', async () => {
    const definitions = "Init == x = 0\nNext == x' = (x + 1) % 5\nNotTwo == x # 2\nNotFour == x # 4";
    const run = (json: boolean) =>
      exploreInProcess(definitions, 'INIT Init NEXT Next INVARIANTS NotTwo NotFour', {
        continue: true,
        json,
      });
    const { status, stdout } = await run(false);
    expect(status).toBe(1);
    expect(stdout).toMatch(
      /^invariant NotTwo is violated[^]*\ninvariant NotFour is violated[^]*\nM: 2 violations found\n {2}states {3}5 distinct/,
    );
    expect(JSON.parse((await run(true)).stdout)).toMatchObject({
      name: 'NotTwo',
      violations: [
        { outcome: 'invariant', name: 'NotTwo', path: { length: 3 } },
        { outcome: 'invariant', name: 'NotFour', path: { length: 5 } },
      ],
    });
  });

  it('prints the partial result when it is interrupted', async () => {
    const print = vi.spyOn(console, 'log').mockImplementation(() => {});
    const before = process.listenerCount('SIGINT');
    const ended = exploreCommand(() => openProject(root), 'MCPaxosLarge', {
      check: { invariants: false, refinement: false },
      workers: 1,
      json: true,
      color: false,
    });
    while (process.listenerCount('SIGINT') === before) await setImmediate();
    process.emit('SIGINT');
    expect(await ended).toMatchObject({ verdict: 'inconclusive', isInterrupted: true });
    expect(JSON.parse(print.mock.lastCall?.[0] as string)).toMatchObject({
      exitCode: 130,
      outcome: 'cancelled',
      says: 'MCPaxosLarge: inconclusive: interrupted',
    });
    print.mockRestore();
  });
});
