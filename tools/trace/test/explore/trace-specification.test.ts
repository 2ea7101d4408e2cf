import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { checkModel } from '@synod/explorer';
import { temporaryDir } from '@synod/testing';
import { describe, expect, it } from 'vitest';
import { synod } from '../synod.js';

const ndjson = (events: string): string =>
  events
    .split(' ')
    .map((event) => (event === '-' ? '\n' : `${JSON.stringify({ event })}\n`))
    .join('');

const defaults = {
  Log: 'Read("a.ndjson")',
  Start: '1',
  Done: 'l > Len(Log)',
  Next: "~Done /\\ Step(Log[l]) /\\ l' = l + 1",
};

/** Writes a trace specification of a door, with some of its definitions replaced. Returns the path of the module. */
function door(
  cfg: string,
  files: Readonly<Record<string, string>>,
  definitions: Partial<typeof defaults> = {},
): string {
  const dir = temporaryDir();
  const text = String.raw`---- MODULE Door ----
EXTENDS Json, Naturals, Sequences, TLC
VARIABLES open, l
Dir == ${JSON.stringify(join(dir, '/'))}
Read(file) == ndJsonDeserialize(Dir \o file)
Step(r) == \/ r.event = "open" /\ ~open /\ open' = TRUE
           \/ r.event = "shut" /\ open /\ open' = FALSE
           \/ r.event = "push" /\ open' \in BOOLEAN
${Object.entries({ ...defaults, ...definitions })
  .map((entry) => entry.join(' == '))
  .join('\n')}
Init == open = FALSE /\ l = Start
Unfair == Init /\ [][Next \/ (Done /\ UNCHANGED <<open, l>>)]_<<open, l>>
Spec == Unfair /\ WF_<<open, l>>(Next)
Finishes == <>Done
Accepted == TLCGet("stats").diameter = Len(Log) + 1
Queued == [](~Done => [](TLCGet("queue") > 0 \/ Done))
Linear == [](~Done => [](TLCGet("queue") = 1 \/ Done))
Continues == Done \/ ENABLED Next
Closed == ~open
EndsOpen == <>[]open
====`;
  const config = /SPECIFICATION|INIT/.test(cfg) ? cfg : `SPECIFICATION Spec CHECK_DEADLOCK FALSE ${cfg}`;
  for (const [name, content] of Object.entries({ ...files, 'Door.tla': text, 'Door.cfg': config }))
    writeFileSync(join(dir, name), content);
  return join(dir, 'Door.tla');
}

const finishes = 'PROPERTY Finishes';
const deadlock = 'SPECIFICATION Spec';
const valid = { 'a.ndjson': ndjson('open shut open shut') };
const invalid = { 'a.ndjson': ndjson('open shut shut open') };

async function expectUnmatched(spec: string, place: string, condition = 'open'): Promise<void> {
  const { unmatched, falseConditions } = (await checkModel(spec)).counterexample ?? {};
  expect(`${unmatched?.file}:${unmatched?.line}`.split(/[\\/]/).at(-1)).toBe(place);
  expect(falseConditions?.map(({ text }) => text)).toEqual([condition]);
}

describe('the unmatched record', () => {
  it.each([finishes, deadlock, 'POSTCONDITION Accepted', 'PROPERTY Queued', 'INVARIANT Continues'])(
    'is named under %s',
    async (cfg) => {
      await expectUnmatched(door(cfg, invalid), 'a.ndjson:3');
      expect(await checkModel(door(cfg, valid))).toMatchObject({
        verdict: 'holds',
        stats: { records: { matched: 4, total: 4 } },
      });
    },
  );

  it.each([
    [
      'SelectSeq(Read("a.ndjson"), LAMBDA r : r.event # "ping")',
      'ping open - ping shut ping shut shut',
      'a.ndjson:7',
    ],
    ['Tail(Tail(Read("a.ndjson")))', 'open shut open shut shut', 'a.ndjson:5'],
    ['Read("a.ndjson") \\o Read("b.ndjson")', 'open shut open', 'b.ndjson:2'],
    ['<<[event |-> "open"],\n [event |-> "shut"],\n [event |-> "shut"]>>', '-', 'Door.tla:11'],
  ])('is told from identical ones in %s', async (Log, events, place) => {
    await expectUnmatched(
      door(finishes, { 'a.ndjson': ndjson(events), 'b.ndjson': ndjson('shut shut') }, { Log }),
      place,
    );
  });

  it('has only an index if the specification computes it', async () => {
    const Log = 'LET raw == Read("a.ndjson") IN [i \\in DOMAIN raw |-> [event |-> raw[i].event]]';
    const { counterexample } = await checkModel(door(finishes, invalid, { Log }));
    expect(counterexample?.unmatched).toMatchObject({ file: undefined, index: 3 });
  });

  it.each(['l + 1', "l'"])('is Log[%s] for a cursor that starts at 0', async (index) => {
    const Next = `~Done /\\ (l > 0 => Log[l].event # "end") /\\ l' = l + 1 /\\ Step(Log[${index}])`;
    await expectUnmatched(door(finishes, invalid, { Start: '0', Done: 'l = Len(Log)', Next }), 'a.ndjson:3');
  });

  it('is not explained by a silent step that looks at it', async () => {
    const silent = `~Done /\\ Log[l].event = "shut" /\\ l > 1 /\\ l > 9 /\\ open' = TRUE /\\ UNCHANGED l`;
    await expectUnmatched(
      door(finishes, invalid, { Next: `(${silent}) \\/ (${defaults.Next})` }),
      'a.ndjson:3',
    );
  });

  it('lies beyond dead branches', async () => {
    await expectUnmatched(
      door(finishes, { 'a.ndjson': ndjson('push shut push open open') }),
      'a.ndjson:5',
      '~open',
    );
    const { warnings } = await checkModel(door(deadlock, { 'a.ndjson': ndjson('push open') }));
    expect(warnings.join()).toContain('the trace may be valid');
  });

  it.each([
    ['[n \\in {"a", "b"} |-> Read(n \\o ".ndjson")]', 'b.ndjson:2'],
    ['JsonDeserialize(Dir \\o "all.json")', 'all.json:12'],
  ])('is found with a cursor per node in %s', async (Log, place) => {
    const all = {
      a: [{ event: 'open' }],
      b: [{ event: 'shut' }, { event: 'shut' }].map((record) => ({ ...record, note: '{"' })),
    };
    const files = {
      'a.ndjson': ndjson('open'),
      'b.ndjson': ndjson('shut shut'),
      'all.json': JSON.stringify(all, null, 1),
    };
    const definitions = {
      Log,
      Start: '[n \\in DOMAIN Log |-> 1]',
      Done: '\\A n \\in DOMAIN Log : l[n] > Len(Log[n])',
      Next: "\\E n \\in {m \\in DOMAIN Log : l[m] <= Len(Log[m])} : LET r == Log[n][l[n]] IN Step(r) /\\ l' = [l EXCEPT ![n] = @ + 1]",
    };
    await expectUnmatched(door(finishes, files, definitions), place);
    if (place.startsWith('all')) return;
    // Each stuck node gets its own conditions.
    const { counterexample } = await checkModel(
      door(finishes, { ...files, 'a.ndjson': ndjson('slam') }, definitions),
    );
    expect(counterexample).toMatchObject({
      unmatched: { log: 'Log["b"]', line: 1 },
      falseConditions: [{ text: 'open' }],
      alsoUnmatched: [{ log: 'Log["a"]', falseConditions: [{ text: expect.stringContaining('r.event') }] }],
    });
  });

  it('is not blamed for another violation', async () => {
    const invariant = (await checkModel(door('INVARIANT Closed', invalid))).counterexample;
    expect(invariant?.lastMatched?.line).toBe(1);
    expect(invariant).not.toHaveProperty('unmatched');
    for (const spec of [
      door('PROPERTY Linear', { 'a.ndjson': ndjson('push open') }),
      door('PROPERTY EndsOpen', invalid),
      door(`SPECIFICATION Unfair ${finishes}`, valid),
    ])
      expect((await checkModel(spec)).counterexample).not.toHaveProperty('unmatched');
  });

  it('is a violation even if no check rejects it, unless it is allowed', async () => {
    expect(await checkModel(door('', invalid))).toMatchObject({
      violation: { kind: 'unmatched', name: expect.stringMatching(/^Log\[\d]$/) },
      counterexample: { unmatched: { line: 3 }, falseConditions: [{ text: 'open' }] },
    });
    const { verdict, warnings } = await checkModel(door('', invalid), { allow: ['unmatched-records'] });
    expect([verdict, warnings.join()]).toEqual([
      'holds',
      expect.stringContaining('a.ndjson:3 (false: open at'),
    ]);
  });

  it('is the later one if each step compares two records', async () => {
    const Next = `~Done /\\ Log[l].event # "a" /\\ Log[l].event # "b" /\\ open' = ~open /\\ open = (Log[l + 1].event = "open") /\\ l' = l + 1`;
    const pairs = { Done: 'l = Len(Log)', Next };
    await expectUnmatched(door(finishes, invalid, pairs), 'a.ndjson:3', 'open = (Log[l + 1].event = "open")');
    expect((await checkModel(door(finishes, valid, pairs))).stats.records).toEqual({ matched: 4, total: 4 });
  });

  it.each([
    ['open shut open shut', 4],
    ['open shut shut shut', 2],
    ['open shut open', 2],
  ])('is the first one if each step consumes two records of %s', async (events, matched) => {
    const Next = String.raw`l < Len(Log) /\ Log[l].event = "open" /\ Log[l + 1].event = "shut" /\ l' = l + 2 /\ UNCHANGED open`;
    const { stats } = await checkModel(door('', { 'a.ndjson': ndjson(events) }, { Next }));
    expect(stats.records?.matched).toBe(matched);
  });

  it.each(['l < Len(Log) =>', 'l = Len(Log) \\/'])(
    'is not one that steps look ahead to after %s',
    async (guard) => {
      const Next = `${defaults.Next} /\\ (${guard} Log[l + 1].event # "end")`;
      await expectUnmatched(door(finishes, invalid, { Next }), 'a.ndjson:3');
    },
  );
});

it.each([
  [finishes, { 'a.ndjson': '' }, 'it has no records'],
  ['INIT Init NEXT Next', valid, 'the deadlock is at the end of the log'],
])('warns about a misleading verdict under %s', async (cfg, files, warning) => {
  expect((await checkModel(door(cfg, files))).warnings.join()).toContain(warning);
});

it.each(['{"event":', '{"event":null}'])('names the line that holds %s', async (text) => {
  const { message } = await checkModel(door(finishes, { 'a.ndjson': `${ndjson('open -')}${text}` }));
  expect(message).toContain('line 3 of');
});

describe('synod explore', () => {
  it('prints only the last steps', async () => {
    const { stdout } = await synod([
      'explore',
      door(finishes, { 'a.ndjson': ndjson(`${'open shut '.repeat(500)}shut`) }),
    ]);
    expect(stdout).toMatch(/996 earlier states.*a\.ndjson:1001.*1,000 of 1,001 matched/s);
    expect(stdout.split('\n').length).toBeLessThan(40);
  });

  it('names a record that lacks a field', async () => {
    const spec = door(finishes, { 'a.ndjson': `${ndjson('open -')}{"name":"shut"}` });
    const { status, stdout, stderr } = await synod(['explore', spec], { env: { GITHUB_ACTIONS: 'true' } });
    for (const text of [stdout, stderr]) expect(text).toMatch(/the next record is Log\[2\] at .*a\.ndjson:3/);
    expect(status).toBe(2);
  });

  it('does not suggest a TLC that cannot read the log', async () => {
    const { stdout } = await synod(['explore', door(finishes, valid), '--limit', '2']);
    expect(stdout).toContain('--simulate');
    expect(stdout).not.toContain('--engine tlc');
  });

  it.each([
    [finishes, [], 1, /::error file=.*a\.ndjson,line=3,.*false: open/],
    ['', [], 1, /::error file=.*a\.ndjson,line=3,.*false: open/],
    ['', ['--allow', 'unmatched-records'], 0, /::warning .*a\.ndjson:3/],
    ['INVARIANT Missing', [], 2, /::error .*Missing/],
  ])('has CI reports that agree with the exit code: %s %j', async (cfg, flags, code, annotation) => {
    const spec = door(cfg, invalid);
    const { status, stderr } = await synod(['explore', spec, '--junit', `${spec}.xml`, ...flags], {
      env: { GITHUB_ACTIONS: 'true' },
    });
    expect(status).toBe(code);
    expect(stderr).toMatch(annotation);
    expect(stderr.includes('::error')).toBe(code !== 0);
    expect(readFileSync(`${spec}.xml`, 'utf8')).toContain(
      `failures="${Number(code === 1)}" errors="${Number(code === 2)}"`,
    );
  });
});
