// @module-tag tlc
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { certifyGraph, openGraph } from '@synod/conformance/internal';
import { openProject } from '@synod/models/internal';
import { findTlc } from '@synod/tlc';
import { describe, expect, it } from 'vitest';
import { synodWith, withProject } from '../../../trace/test/synod.js';
import { withMetadata, writeCertificate } from '../src/certificate/handler.js';
import { selfcheck, selfcheckDir } from './selfcheck.js';

const hasTlc = await findTlc({ offline: true }).then(Boolean, () => false);

function edit(file: string, from: string | RegExp, to: string): void {
  writeFileSync(file, readFileSync(file, 'utf8').replace(from, to));
}

const slow = { timeout: 120_000 };

/**
 * Runs a callback on a project in which a small model has a certificate of its TLC export. `.ci/run` checks the large
 * models.
 */
function withCertificate(action: (dir: string, file: string) => Promise<void>): Promise<void> {
  return withProject(async (dir) => {
    const project = await openProject(dir);
    const entry = project.models.find(({ name }) => name === 'MCPaxosTiny');
    if (entry === undefined) throw new Error('MCPaxosTiny not found');
    const { graph } = await openGraph(join(project.traces, entry.name));
    await writeCertificate(project, await withMetadata(project, entry, certifyGraph(graph)));
    await action(dir, join(project.traces, entry.name, 'certificate.json'));
  });
}

describe('npm run selfcheck -- certificate', () => {
  it('accepts the certified code, and detects code whose reachable states differ', slow, async () => {
    await withCertificate(async (project) => {
      // As Git for Windows checks it out.
      const module = join(project, 'specs/Paxos.tla');
      writeFileSync(module, readFileSync(module, 'utf8').replaceAll('\n', '\r\n'));
      const { status, stdout, stderr } = await selfcheck([
        '--project',
        project,
        'certificate',
        'MCPaxosTiny',
      ]);
      expect(status, stderr).toBe(0);
      expect(stdout).toMatch(
        /^MCPaxosTiny: 3,921 states, matches the certificate\nnot checked: invariant TypeOK, .*\n$/,
      );

      const change = { package: 'paxos', file: 'Phase2b.js', from: 'm.bal >= at(', to: 'm.bal > at(' };
      const other = await synodWith(
        change,
        ['--project', project, 'certificate', 'MCPaxosTiny'],
        selfcheckDir,
      );
      expect(other.status).toBe(1);
      expect(other.stdout).toMatch(/^MCPaxosTiny: the TypeScript code has \d+ states, .* 3921/);
      // The specification is compiled independently, so the bug in the code does not affect it.
      expect(other.stdout).not.toMatch(/the compiled specification has/);
    });
  });

  it('detects a wrong digest, a truncated certificate and a stale one', slow, async () => {
    await withCertificate(async (project, file) => {
      const text = readFileSync(file, 'utf8');
      const certificate = JSON.parse(text) as { steps: { digest: string } };
      const other = certificate.steps.digest.replace(/^./, (digit) => (digit === '0' ? '1' : '0'));
      writeFileSync(file, text.replace(certificate.steps.digest, other));
      const mismatch = await selfcheck(['--project', project, 'certificate', 'MCPaxosTiny']);
      expect(mismatch.status).toBe(1);
      expect(mismatch.stdout).toMatch(
        /the TypeScript code has transitions that differ.*; the compiled specification has transitions that differ/,
      );

      writeFileSync(file, text.slice(0, 200));
      const truncated = await selfcheck(['--project', project, 'certificate', 'MCPaxosTiny']);
      expect(truncated.status).toBe(2);
      expect(truncated.stderr).toMatch(/certificate\.json: invalid JSON/);

      writeFileSync(file, text);
      const cfg = join(project, 'specs/MCPaxosTiny.cfg');
      writeFileSync(cfg, `${readFileSync(cfg, 'utf8')}\n`);
      const stale = await selfcheck(['--project', project, 'certificate', 'MCPaxosTiny']);
      expect(stale.status).toBe(2);
      expect(stale.stderr).toMatch(/MCPaxosTiny\.cfg: modified since the certificate/);
    });
  });
});

// `.ci/run` has the passing twin of `--tlc`.
it.skipIf(!hasTlc)('certificate --write, --tlc and --deny', () =>
  withProject(async (project) => {
    const run = (...flags: readonly string[]) =>
      selfcheck(['--project', project, 'certificate', 'MCConsensus', ...flags]);
    expect(await run('--write', '--deny', 'suspicious')).toMatchObject({ status: 0 });

    edit(join(project, 'traces/tlc/MCConsensus/certificate.json'), /("digest": ?")\w{8}/, '$1deadbeef');
    expect(await run('--tlc')).toMatchObject({ status: 1, stdout: expect.stringContaining('TLC found') });
  }),
);

it.skipIf(!hasTlc)('certificate --write writes nothing if the code differs from TLC', slow, () =>
  withProject(async (project) => {
    edit(join(project, 'specs/Consensus.tla'), 'Next == /\\ chosen = {}', 'Next == /\\ TRUE');
    edit(join(project, 'specs/models.json'), '"generated": 4,', '"generated": 13,');
    const { status, stdout } = await selfcheck([
      '--project',
      project,
      'certificate',
      'MCConsensus',
      '--write',
    ]);
    expect([status, stdout]).toEqual([1, expect.stringContaining('the TypeScript code has')]);
    expect(existsSync(join(project, 'traces/tlc/MCConsensus/certificate.json'))).toBe(false);
  }),
);

it('a false ASSUME is an error', () =>
  withProject(async (project) => {
    edit(join(project, 'specs/MCPaxosOne.tla'), /^====/m, 'ASSUME Planted == 1 = 2\n====');
    const { status, stderr } = await selfcheck(['--project', project, 'certificate', 'MCPaxosOne']);
    expect([status, stderr]).toEqual([2, expect.stringContaining('assumption Planted is false')]);
  }));
