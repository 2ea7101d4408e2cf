import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { synod } from '../synod.js';

const dir = mkdtempSync(join(tmpdir(), 'synod-log-'));
afterAll(() => rmSync(dir, { recursive: true }));

/** A specification that reads a log itself, like those of etcd and CCF. The expected counts come from TLC. */
const module = `---- MODULE Door ----
EXTENDS Naturals, Sequences, TLC, Json, IOUtils
ASSUME TLCGet("config").mode = "bfs" /\\ TLCGet("config").worker = 1 /\\ TLCSet(0, 0)
Log == ndJsonDeserialize(IOEnv.DOOR_LOG)
VARIABLES l, open
logline == Log[l]
IsEvent(e) == l <= Len(Log) /\\ logline.event = e /\\ l' = l + 1 /\\ TLCSet(0, l)
Open == IsEvent("open") /\\ ~open /\\ open' = TRUE
Close == IsEvent("close") /\\ open /\\ open' = FALSE
Knock == IsEvent("knock") /\\ UNCHANGED open
Init == l = 1 /\\ open = FALSE
Next == Open \\/ Close \\/ Knock
Spec == Init /\\ [][Next]_<<l, open>>
Matched == [](l <= Len(Log) => [](TLCGet("queue") = 1 \\/ l > Len(Log)))
View == <<open, TLCGet("level")>>
Last == TLCGet(0) = Len(Log)
Accepted == TLCGet("stats").diameter - 1 = Len(Log)
Enough == l = Len(Log) => TLCSet("exit", TRUE)
====`;

async function explore(
  events: readonly string[],
  cfg: string,
  ...flags: readonly string[]
): Promise<{ status: number | null; stdout: string }> {
  const log = join(dir, 'door.ndjson');
  writeFileSync(join(dir, 'Door.tla'), module);
  writeFileSync(join(dir, 'Door.cfg'), `SPECIFICATION Spec CHECK_DEADLOCK FALSE ${cfg}`);
  writeFileSync(log, events.map((event) => `${JSON.stringify({ event })}\n`).join(''));
  return synod(['explore', join(dir, 'Door.tla'), ...flags], { env: { DOOR_LOG: log } });
}

const validLog = ['open', 'knock', 'close', 'open'];
const invalidLog = ['open', 'knock', 'open', 'close'];

describe('a specification that reads a log', () => {
  it('gets the same verdicts from a depth-first search, which reports no depth', async () => {
    const matched = await explore(validLog, 'VIEW View POSTCONDITION Accepted', '--depth-first', '--json');
    expect(JSON.parse(matched.stdout)).toMatchObject({ distinct: 5, depth: null, longestPath: 5 });
    expect(matched.status).toBe(0);
    const { status, stdout } = await explore(invalidLog, 'PROPERTY Matched', '--depth-first');
    expect(stdout).toContain('the trace matches up to line 2 of 4: no step matches Log[3]');
    expect(stdout).toContain('depth-first; a shorter behaviour may exist');
    expect(status).toBe(1);
  });

  it.each(['PROPERTY Matched', 'VIEW View POSTCONDITION Accepted', 'POSTCONDITION Last'])(
    'passes if the whole log is matched: %s',
    async (cfg) => {
      const { status, stdout } = await explore(validLog, cfg);
      expect(stdout).toContain('5 distinct, 5 generated, depth 5');
      expect(status).toBe(0);
    },
  );

  it.each(['PROPERTY Matched', 'VIEW View POSTCONDITION Accepted', 'POSTCONDITION Last'])(
    'reports the first unmatched line and the false condition: %s',
    async (cfg) => {
      const { status, stdout } = await explore(invalidLog, cfg);
      expect(stdout).toContain('the trace matches up to line 2 of 4: no step matches Log[3]');
      expect(stdout).toContain('[event |-> "open"]');
      expect(stdout).toContain('false: ~open');
      expect(status).toBe(1);
    },
  );

  it('stops at TLCSet("exit", TRUE)', async () => {
    const { status, stdout } = await explore(validLog, 'CONSTRAINT Enough');
    expect(stdout).toContain('stopped by TLCSet("exit", TRUE)');
    expect(stdout).toContain('4 distinct, 4 generated, depth 4');
    expect(status).toBe(0);
  });
});
