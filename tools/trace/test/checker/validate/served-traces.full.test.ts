import { setTimeout as sleep } from 'node:timers/promises';
import type { TraceReport } from '@synod/conformance';
import { describe, expect, test } from 'vitest';
import { type Patch, tracedStore } from './traced-store.js';

const ids = ['a1', 'a2', 'a3'];

// Each test starts several processes, so they run in `npm run trials`.
describe.runIf(process.env['SYNOD_SERVED_TRACES'] === '1')(
  'traces of synod serve processes',
  { timeout: 600_000, tags: 'optional' },
  () => {
    test('conform across crashes and a membership change, and their state digests are compared', async () => {
      const store = await tracedStore(ids);
      await store.start();
      for (const id of ids) {
        await store.use();
        await store.kill(id);
        await store.use();
        await store.launch(id);
      }
      while (!/[1-9]\d* state digest/.test((await store.synod('validate', '--together', 'traces')).stdout)) {
        await store.use();
        await sleep(3000);
      }
      expect(await store.synod('member', 'remove', 'a3', '--config', 'a1.json')).toMatchObject({
        code: 0,
      });
      await store.use();
      const { code, stdout } = await store.synod('validate', '--together', 'traces', '--json');
      const { executions } = JSON.parse(stdout) as { readonly executions: readonly TraceReport[] };
      expect(executions.map(({ spec, verdict, reason }) => [spec, reason ?? verdict])).toEqual([
        ['ReplicatedLog', 'conforms'],
        ['ReplicatedLog', 'conforms'],
        ['Members', 'conforms'],
      ]);
      expect(executions[0]?.covered).toMatchObject({ slots: { from: 1 }, assumedEvents: 0 });
      expect(executions[0]?.covered?.checked.reads).toBeGreaterThan(0);
      expect(code).toBe(0);
    });

    test.each<[string, Patch, RegExp]>([
      [
        'a promise that is lost on restart',
        {
          file: 'replica/dist/recovery.js',
          find: 'markChosen(maxChosen);',
          replace: 'markChosen(maxChosen); state.maxBal = -1;',
        },
        /traces\/a2\.c1\.000002\.ndjson:1: Start\(a2\)[^]*false: b > maxBal\[a\] .*a2 has lost a promise.*ReplicatedLog\.tla:\d+/,
      ],
      [
        'a vote that is sent before it is durable',
        {
          file: 'replica/dist/acceptor.js',
          find: "sendDurably(core, from, { type: '2b'",
          replace: "send(core, from, { type: '2b'",
        },
        /traces\/a\d\.c1\.000001\.ndjson:\d+: .* Execute\(a\d[^]*false: v \\in Chosen\(s\) .*vote of a\d.*ReplicatedLog\.tla:\d+/,
      ],
      [
        'a read that is served without confirming leadership',
        {
          file: 'replica/dist/read-index.js',
          find: '= quorumConfirmedRound(core, leader);',
          replace: '= Infinity;',
        },
        /traces\/a\d\.c1\.000001\.ndjson:\d+: .* Answer\(a\d[^]*false: Confirmed .*Reads\.tla:\d+/,
      ],
      [
        'a nondeterministic state machine',
        {
          file: 'services/dist/store/run-operation.js',
          find: 'writeRevision: revision + 1,',
          replace: 'writeRevision: revision + 1 + Math.floor(Math.random() * 2),',
        },
        /traces\/a\d\.c1\.000001\.ndjson:\d+: Applied\(a\d[^]*SameResults is violated[^]*on a\d, but \d+ on a\d/,
      ],
    ])('reveal %s', async (_, patch, report) => {
      const store = await tracedStore(ids);
      await store.start(patch);
      await store.use();
      await store.kill('a2');
      await store.launch('a2', patch);
      const { code, stdout } = await store.synod('validate', '--together', 'traces');
      expect(stdout).toMatch(report);
      expect(code).toBe(1);
    });
  },
);
