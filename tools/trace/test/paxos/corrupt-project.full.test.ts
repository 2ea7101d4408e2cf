import { cpSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { expectOneLine, synod, withProject } from '../synod.js';

const slow = { timeout: 60_000 };

function edit(file: string, from: string, to: string): void {
  const text = readFileSync(file, 'utf8');
  expect(text).toContain(from);
  writeFileSync(file, text.replace(from, to));
}

const exportFile = (project: string, file: string): string => join(project, 'traces/tlc/MCPaxosOne', file);

describe('a corrupt export gives a one-line error', () => {
  it.each<[string, (project: string) => void, RegExp]>([
    [
      'a truncated gzip file',
      (p) => truncateSync(exportFile(p, 'steps.dot.gz'), 900),
      /steps\.dot\.gz.*truncated/,
    ],
    ['an empty file', (p) => truncateSync(exportFile(p, 'states.txt.gz'), 0), /states\.txt\.gz/],
    ['a missing file', (p) => rmSync(exportFile(p, 'states.txt.gz')), /states\.txt\.gz.*missing/],
    ['no manifest', (p) => rmSync(exportFile(p, 'manifest.json')), /manifest\.json/],
    ['a truncated manifest', (p) => truncateSync(exportFile(p, 'manifest.json'), 300), /manifest\.json/],
    [
      'a graph truncated in a label',
      (p) => rewrite(exportFile(p, 'steps.dot.gz'), (text) => text.slice(0, text.indexOf('maxVBal') + 3)),
      /steps\.dot/,
    ],
    [
      'a modified graph',
      (p) =>
        rewrite(exportFile(p, 'steps.dot.gz'), (text) =>
          text.replace('maxBal = (a1 :> 0)', 'maxBal = (a1 :> 1)'),
        ),
      /steps\.dot/,
    ],
    [
      'modified operator values',
      (p) =>
        rewrite(exportFile(p, 'states.txt.gz'), (text) =>
          text.replace('FALSE', 'TRUE').replace('TRUE', 'FALSE'),
        ),
      /states\.txt/,
    ],
  ])('%s', slow, async (_, corrupt, pattern) => {
    await withProject(async (project) => {
      corrupt(project);
      expectOneLine(await synod(['--project', project, 'conform', 'MCPaxosOne']), /MCPaxosOne/, pattern);
    });
  });

  it('the export of another model', slow, async () => {
    await withProject(async (project) => {
      rmSync(join(project, 'traces/tlc/MCPaxosTiny'), { recursive: true });
      cpSync(join(project, 'traces/tlc/MCPaxosOne'), join(project, 'traces/tlc/MCPaxosTiny'), {
        recursive: true,
      });
      expectOneLine(
        await synod(['--project', project, 'conform', 'MCPaxosTiny']),
        /expected the export of MCPaxosTiny, but found the export of MCPaxosOne/,
      );
    });
  });
});

function rewrite(file: string, change: (text: string) => string): void {
  const before = gunzipSync(readFileSync(file)).toString();
  const after = change(before);
  expect(after).not.toBe(before);
  writeFileSync(file, gzipSync(after));
}

describe('an invalid specification or model gives a one-line error', () => {
  it.each<[string, (project: string) => void, RegExp]>([
    [
      'a module edited after its export',
      (p) => edit(join(p, 'specs/Paxos.tla'), '/\\ m.bal >= maxBal[a]', '/\\ m.bal > maxBal[a]'),
      /Paxos\.tla.*has changed since MCPaxosOne was exported/,
    ],
    [
      'a cfg edited after its export',
      (p) => edit(join(p, 'specs/MCPaxosOne.cfg'), 'INVARIANTS TypeOK Inv', 'INVARIANTS TypeOK'),
      /MCPaxosOne\.cfg.*has changed/,
    ],
    [
      'a cfg that names an unknown constant',
      (p) => edit(join(p, 'specs/MCPaxosOne.cfg'), 'Acceptor =', 'Aceptor ='),
      /MCPaxosOne\.cfg.*Aceptor is not a constant of Paxos/,
    ],
    [
      'a cfg that lacks a constant',
      (p) => edit(join(p, 'specs/MCPaxosOne.cfg'), '    None = None\n', ''),
      /MCPaxosOne\.cfg.*None/,
    ],
    [
      'a cfg with a syntax error',
      (p) => edit(join(p, 'specs/MCPaxosOne.cfg'), '{v1}', '{v1'),
      /MCPaxosOne\.cfg:\d+/,
    ],
    ['no cfg', (p) => rmSync(join(p, 'specs/MCPaxosOne.cfg')), /MCPaxosOne\.cfg/],
    [
      'quorums that do not intersect',
      (p) =>
        edit(
          join(p, 'specs/MCPaxosOne.cfg'),
          '{a1}\n    Quorum = {{a1}}',
          '{a1, a2}\n    Quorum = {{a1}, {a2}}',
        ),
      /MCPaxosOne\.cfg.*QuorumAssumption.*disjoint/,
    ],
    [
      'a list of models that is not JSON',
      (p) => writeFileSync(join(p, 'specs/models.json'), '{'),
      /models\.json/,
    ],
    [
      'a list of models with a wrong field',
      (p) => edit(join(p, 'specs/models.json'), '"depth": 9', '"depth": "9"'),
      /models\.json.*depth/,
    ],
  ])('%s', slow, async (_, corrupt, pattern) => {
    await withProject(async (project) => {
      corrupt(project);
      expectOneLine(await synod(['--project', project, 'conform', 'MCPaxosOne']), pattern);
    });
  });
});

describe('an unavailable TLC gives a one-line error', () => {
  it('a jar with a wrong hash', slow, async () => {
    await withProject(async (project) => {
      const jar = join(project, 'tla2tools.jar');
      writeFileSync(jar, 'not TLC');
      expectOneLine(await synod(['tlc', '-h'], { env: { TLA2TOOLS_JAR: jar } }), /tla2tools\.jar/, /SHA-256/);
    });
  });

  it('no Java', slow, async () => {
    const env = { PATH: '/nowhere', JAVA_HOME: undefined };
    expectOneLine(await synod(['export', 'MCPaxosOne'], { env }), /Java/);
  });
});
