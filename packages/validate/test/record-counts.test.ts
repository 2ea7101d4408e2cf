import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { validateTraces } from '../src/index.js';

const directory = mkdtempSync(join(tmpdir(), 'synod-records-'));
afterAll(() => rmSync(directory, { recursive: true }));

function write(name: string, ...lines: readonly string[]): string {
  writeFileSync(join(directory, name), `${lines.join('\n')}\n`);
  return join(directory, name);
}

write('Lock.cfg', 'INIT Init NEXT Next');
const spec = write(
  'Lock.tla',
  '---- MODULE Lock ----',
  'VARIABLE held',
  'Init == held = FALSE',
  String.raw`Acquire == ~held /\ held' = TRUE`,
  String.raw`Release == held /\ held' = FALSE`,
  String.raw`Next == Acquire \/ Release`,
  '====',
);
const acquired = '{"id":1,"t":1,"msg":"acquired"}';
const rules = [
  { when: { '$.msg': 'acquired' }, action: 'Acquire' },
  { when: { '$.msg': 'released' }, action: 'Release' },
  { ignore: true },
];

describe.each([{}, { partitionBy: '$.id' }])('with %j', (partition) => {
  const mapping = (fields: object = {}): string =>
    write('map.json', JSON.stringify({ map: 1, spec: 'Lock', lines: rules, ...partition, ...fields }));

  it.each([false, true])(
    'an unreadable record makes a divergence inconclusive (follow: %s)',
    async (follow) => {
      const log = write('app.log', acquired, '{}', '{"id":1,"msg":"released","msg":"x"}', acquired);
      // After the signal, a followed log is read to its end.
      const following = follow ? { follow, signal: AbortSignal.abort() } : {};
      const { executions } = await validateTraces([log], { spec, map: mapping(), ...following });
      expect(executions).toMatchObject([
        { verdict: 'could not tell', records: { total: 4, events: 2, ignored: 1, unreadable: 1 } },
      ]);
    },
  );

  it('a rule that applies in any log is used', async () => {
    const logs = [write('a.log', acquired, '{}'), write('b.log', '{"id":1,"t":2,"msg":"released"}')];
    const options = { spec, map: mapping({ orderBy: '$.t', unused: 'refuse' }) };
    const { executions } = await validateTraces(logs, { ...options, together: true });
    expect(executions).toMatchObject([
      { verdict: 'conforms', records: { total: 3, events: 2, unusedRules: [] } },
    ]);
    expect((await validateTraces(logs.slice(0, 1), options)).verdict).toBe('could not tell');
  });
});
