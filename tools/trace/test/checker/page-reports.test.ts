import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { PageContent } from '@synod/page';
import { afterAll, expect, it } from 'vitest';
import { synod } from '../synod.js';

const dir = mkdtempSync(join(tmpdir(), 'synod-page-'));
afterAll(() => rmSync(dir, { recursive: true }));

const files = {
  'Wait.tla': `---- MODULE Wait ----
VARIABLES pc, served
Init == pc = "idle" /\\ served = FALSE
Ask == pc = "idle" /\\ pc' = "wait" /\\ UNCHANGED served
Retry == pc = "wait" /\\ pc' = "backoff" /\\ UNCHANGED served
Wake == pc = "backoff" /\\ pc' = "wait" /\\ UNCHANGED served
Serve == pc = "wait" /\\ pc' = "idle" /\\ served' = TRUE
Next == Ask \\/ Retry \\/ Wake \\/ Serve
Spec == Init /\\ [][Next]_<<pc, served>> /\\ WF_<<pc, served>>(Next)
Served == <>served
====`,
  'Wait.cfg': 'SPECIFICATION Spec PROPERTY Served',
  'app.log': '{"op":"Ask"}\r\n{"op":"Wake","note":"too early"}\r\n',
  'paxos.ndjson': `{"trace":1,"spec":"Paxos","constants":{"Acceptor":["node-1"],"Value":["v"],"Quorum":[["node-1"]],"None":"None"}}
{"action":"Phase1b","params":{"a":"node-1"}}
`,
  'map.json': '{"map":1,"spec":"Wait","lines":[{"action":"$.op"}]}',
};
for (const [name, text] of Object.entries(files)) writeFileSync(join(dir, name), text);

/** Runs a command that finds a violation, and returns the content of its HTML report. */
async function reportOf(...args: string[]): Promise<PageContent> {
  const { status, stderr } = await synod([...args, '--html', 'report.html'], { cwd: dir });
  expect(status, stderr).toBe(1);
  return readReport();
}

function readReport(): PageContent {
  const html = readFileSync(join(dir, 'report.html'), 'utf8');
  return JSON.parse(/id="content">(.*)<\/script>/.exec(html)?.[1] ?? '') as PageContent;
}

it('the report of a liveness violation has the property, the loop and the reason', async () => {
  expect((await reportOf('explore', 'Wait.tla')).specification).toMatchObject({
    path: ['', 'Ask', 'Retry'],
    violation: {
      headline: 'Served is violated.',
      loop: { start: 1, action: 'Wake' },
      reasons: [expect.stringContaining('served')],
    },
  });
});

it('the report of a simulation has the verdict of the command, and says what was not checked', async () => {
  writeFileSync(join(dir, 'Plain.cfg'), 'SPECIFICATION Spec');
  const verdictOf = async (...flags: string[]): Promise<PageContent['specification']> => {
    await synod(['explore', 'Wait.tla', '--cfg', 'Plain.cfg', '--html', 'report.html', ...flags], {
      cwd: dir,
    });
    return readReport().specification;
  };
  expect(await verdictOf()).toMatchObject({ verdict: 'passed' });
  expect(await verdictOf('--simulate', '--walks', '1')).toMatchObject({
    verdict: 'passed',
    says: expect.stringContaining('not checked: deadlock'),
  });
});

it('no page is written for a module that has a Java override', async () => {
  const other = mkdtempSync(join(dir, 'override-'));
  for (const name of ['Wait.tla', 'Wait.cfg'] as const) writeFileSync(join(other, name), files[name]);
  writeFileSync(join(other, 'Wait.class'), '');
  const { status, stderr } = await synod(['page', 'Wait.tla', '--out', 'page.html'], { cwd: other });
  expect([status, stderr]).toEqual([2, expect.stringContaining('Wait.class')]);
});

it('the report writes a model value that is not an identifier as a string, which the page can parse', async () => {
  const { judged: results } = await reportOf('validate', 'paxos.ndjson', '--engine', 'model');
  expect(results?.[0]?.start?.['maxBal']).toContain('"node-1"');
});
