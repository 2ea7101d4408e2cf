// CI uploads the reports, so none may hold a part of a log that the mapping does not read.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeFiles } from '@synod/testing';
import { expect, it } from 'vitest';
import { synod } from '../synod.js';

const chair = String.raw`---- MODULE Chair ----
VARIABLE chair
Init == chair = {}
Claim(n) == chair = {} /\ chair' = {n}
Next == \E n \in {"a", "b"} : Claim(n)
====`;

const claims = (line: (node: string) => string) => ['a', 'b'].map(line);
const json = claims((node) => JSON.stringify({ msg: 'claim', node, auth: 'SECRET' }));
const rule = { when: { '$.msg': 'claim' }, action: 'Claim', params: ['$.node'] };
const attribute = (key: string, stringValue: string) => ({ key, value: { stringValue } });
const otlp = claims((node) => {
  const attributes = [attribute('node', node), attribute('auth', 'SECRET')];
  const logRecords = [{ timeUnixNano: '1000000000', body: { stringValue: 'claim' }, attributes }];
  const scopeLogs = [{ scope: { name: 'SECRET' }, logRecords }];
  return JSON.stringify({
    resourceLogs: [{ resource: { attributes: [attribute('key', 'SECRET')] }, scopeLogs }],
  });
});

it.each<[string, readonly string[], object, number]>([
  ['a divergence', ['{"password":"SECRET"}', ...json], {}, 1],
  ['an instance', json, { partitionBy: '$.msg' }, 1],
  ['skipped lines', ['SECRET in prose', '{"SECRET":1}', 'token=SECRET', ...json], { lines: [rule] }, 1],
  ['corrupt lines', ['{"auth":"SECRET" "msg":1}', '{"auth":SECRET}', ...json, '{"auth":"SECRET'], {}, 2],
  ['a refused line', ['SECRET in prose', ...json], { otherLines: 'refuse' }, 2],
  ['only prose', ['SECRET in prose'], { format: { pattern: '^claim (?<node>\\w+)' } }, 2],
  ['only a string', ['"SECRET"'], {}, 2],
  [
    'a missing field',
    ['{"msg":"claim","node":"SECRET"}'],
    { lines: [{ ...rule, params: ['$.node.id'] }] },
    2,
  ],
  ['words of logfmt', ['msg=claim with SECRET'], { format: 'logfmt' }, 2],
  ['a field that cannot be decoded', ['{"log":"SECRET"}'], { decode: { '$.log': 'json' } }, 2],
  [
    'a pattern',
    ['SECRET', ...claims((node) => `claim ${node} SECRET`)],
    { format: { pattern: '^(?<msg>claim) (?<node>\\w+)' } },
    1,
  ],
  [
    'OpenTelemetry',
    otlp,
    { format: 'otlp', lines: [{ action: 'Claim', params: ['$.#attributes.node'] }] },
    1,
  ],
])('%s', async (_, lines, fields, status) => {
  const cwd = writeFiles({
    'Chair.tla': chair,
    'Chair.cfg': 'INIT Init NEXT Next',
    'map.json': JSON.stringify({ map: 1, spec: 'Chair', lines: [rule, { ignore: true }], ...fields }),
    'app.log': lines.join('\n'),
  });
  const args = ['check', 'app.log', '--map', 'map.json', '--spec', 'Chair.tla'];
  const env = { GITHUB_ACTIONS: 'true', GITHUB_STEP_SUMMARY: join(cwd, 'summary.md') };
  const text = await synod([...args, '--html', 'report.html', '--junit', 'report.xml'], { cwd, env });
  const data = await synod([...args, '--json'], { cwd });
  const files = ['report.html', 'report.xml', 'summary.md'].map((name) =>
    readFileSync(join(cwd, name), 'utf8'),
  );
  const outputs = [text.stdout, text.stderr, data.stdout, data.stderr, ...files];
  expect([
    text.status,
    ...outputs.flatMap((output) =>
      output.includes('SECRET') ? output.slice(0, output.indexOf('SECRET')).slice(-80) : [],
    ),
  ]).toEqual([status]);
});
