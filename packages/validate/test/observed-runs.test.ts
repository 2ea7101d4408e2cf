import { appendFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, it, onTestFinished } from 'vitest';
import { type ValidateTracesOptions, validateTraces } from '../src/index.js';

type Line = readonly [action: string, server: unknown, ...params: unknown[]];
type Fields = (line: Line, index: number) => object;

function write(files: Record<string, string | Uint8Array>): string[] {
  const dir = mkdtempSync(join(tmpdir(), 'synod-observed-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  return Object.entries(files).map(([name, text]) => {
    writeFileSync(join(dir, name), text);
    return join(dir, name);
  });
}

const eventOf = ([action, ...params]: Line) => ({ action, params });
const ndjson = (values: readonly object[]) => values.map((value) => `${JSON.stringify(value)}\n`).join('');
const trace = (lines: readonly Line[], header = {}) =>
  ndjson([{ trace: 1, spec: 'ObservedRaft', ...three, ...header }, ...lines.map(eventOf)]);

/** One file per server, in the given order. */
function split(lines: readonly Line[], servers: readonly string[], header = {}, fields: Fields = () => ({})) {
  const events = lines.map((line, index) => ({ ...eventOf(line), ...fields(line, index) }));
  const text = (server: string) =>
    trace([], header) + ndjson(events.filter(({ params }) => params[0] === server));
  return Object.fromEntries(servers.map((server) => [`${server}.ndjson`, text(server)]));
}

async function check(files: Record<string, string | Uint8Array>, options: ValidateTracesOptions = {}) {
  const { executions } = await validateTraces(write(files), { allow: ['nothing-to-check'], ...options });
  expect(executions).toHaveLength(1);
  return executions[0] as (typeof executions)[number];
}

const total = { order: 'total' };
const together = { together: true };
const three = { constants: { Voters: ['a', 'b', 'c'] } };
const unlisted = { constants: undefined };
const violates = (name: string) => ({ verdict: 'diverges', divergence: { rule: { name } } });
const inconclusive = (text: string) => ({ verdict: 'could not tell', reason: expect.stringContaining(text) });

const election: Line[] = [
  ['Vote', 'a', 'a', 1],
  ['Vote', 'b', 'a', 1],
  ['Enter', 'c', 1],
];
const correct: Line[] = [
  ...election,
  ['Store', 'a', 1, 1, 'x'],
  ['Store', 'b', 1, 1, 'x'],
  ['Commit', 'a', 1],
  ['Store', 'a', 2, 1, 'lost'],
  ['Vote', 'b', 'b', 2],
  ['Vote', 'c', 'b', 2],
  ['Store', 'c', 1, 1, 'x'],
  ['Store', 'c', 2, 2, 'y'],
  ['Store', 'a', 2, 2, 'y'],
  ['Enter', 'a', 2],
  ['Commit', 'b', 2],
  ['Apply', 'c', 2, 2, 'y'],
];
/** The follower's write comes after the commit. */
const earlyCommit: Line[] = [
  ...election,
  ['Store', 'a', 1, 1, 'x'],
  ['Commit', 'a', 1],
  ['Store', 'b', 1, 1, 'x'],
];
const orders = ['abc', 'acb', 'bac', 'bca', 'cab', 'cba'].map((order) => order.split(''));

it('reads a rotated log as one', async () => {
  const lines = [{ action: '$.action', params: '$.params' }];
  const [map] = write({
    'map.json': JSON.stringify({ map: 1, spec: 'ObservedRaft', ...total, ...three, lines }),
  });
  const rotated = (steps: readonly Line[]) => {
    const events = steps.map(eventOf);
    return check(
      { 'run.log': ndjson(events.slice(5)), 'run.log.1': ndjson(events.slice(0, 5)) },
      { map, ...together },
    );
  };
  expect(await rotated(correct)).toMatchObject({ verdict: 'conforms', events: correct.length });
  expect(await rotated(earlyCommit)).toMatchObject({ verdict: 'diverges' });
});

it('needs the voters for a pass, but not for a violation', async () => {
  const file = (lines: Line[]) => ({ 'run.ndjson': trace(lines, { ...total, ...unlisted }) });
  expect(await check(file(correct))).toMatchObject(inconclusive('{"Voters": ["a","b","c"]}'));
  expect(await check(file(earlyCommit))).toMatchObject(violates('CommitRule'));
});

it('needs no model', async () => {
  expect(await check({ 'run.ndjson': trace(correct) })).toMatchObject({
    verdict: 'conforms',
    against: 'voters a, b, c',
    events: correct.length,
    matched: correct.length,
  });
});

it('names the rule, its definition and the lines that led to it', async () => {
  const { divergence } = await check({ 'run.ndjson': trace([...election, ['Vote', 'b', 'c', 1]]) });
  expect(divergence).toMatchObject({
    first: { line: 5, text: 'Vote(b, c, 1)' },
    rule: {
      name: 'OneVotePerTerm',
      requirement: expect.stringContaining('section 5.2'),
      evidence: [{ line: 3, note: 'b votes for a in term 1' }],
    },
  });
  expect(divergence?.prefixes[0]?.next[0]?.conjuncts[0]?.line).toBeGreaterThan(1);
});

it('says so if nothing was committed', async () => {
  const report = await check({ 'run.ndjson': trace(correct.slice(0, 5)) }, { allow: [] });
  expect(report).toMatchObject({ verdict: 'could not tell' });
  expect(report.unchecked?.[0]).toMatchObject({ waiver: 'nothing-to-check' });
});

it('lets a follower remove matching entries only once a quorum has superseded its log', async () => {
  const deposed = correct.slice(0, 11);
  const run = (...lines: Line[]) =>
    check({ 'run.ndjson': trace([...deposed, ...lines, ['Truncate', 'a', 0]], total) });
  expect(await run(['Store', 'b', 2, 2, 'y'], ['Enter', 'a', 2])).toMatchObject({ verdict: 'conforms' });
  expect(await run(['Enter', 'a', 2])).toMatchObject(violates('TruncatesOnlyConflicts'));
  expect(await run(['Store', 'b', 2, 2, 'y'])).toMatchObject(violates('LeaderAppendOnly'));
});

/** Numbers each server's lines, and gives them the time of their position. */
function timed(): Fields {
  const counts = new Map<unknown, number>();
  return ([, process], index) => {
    const seq = counts.get(process) ?? 0;
    counts.set(process, seq + 1);
    return { process, seq, start: index, end: index };
  };
}

describe('the order of the lines', () => {
  it.each(orders)('does not depend on the order of the files: %s %s %s', async (...servers) => {
    expect(await check(split(correct, servers), together)).toMatchObject({ verdict: 'conforms' });
    const concatenated = servers.flatMap((server) => correct.filter(([, name]) => name === server));
    expect(await check({ 'all.ndjson': trace(concatenated) }, together)).toMatchObject({
      verdict: 'conforms',
    });
    expect(await check({ 'all.ndjson': trace(concatenated) })).toMatchObject(inconclusive('pass --together'));
    const minority = earlyCommit.slice(0, -1);
    expect(await check(split(minority, servers), together)).toMatchObject(violates('CommitRule'));
  });

  it('is binding if the header says so', async () => {
    for (const options of [{}, together])
      expect(await check({ 'run.ndjson': trace(earlyCommit, total) }, options)).toMatchObject(
        violates('CommitRule'),
      );
    expect(await check({ 'run.ndjson': trace(earlyCommit) })).toMatchObject(inconclusive('CommitRule'));
    expect(await check(split(earlyCommit, ['a', 'b', 'c']), together)).toMatchObject({ verdict: 'conforms' });
  });

  it('follows timestamps, but only doubts unless the clock is shared', async () => {
    const files = (lines: Line[], header = {}) => split(lines, ['a', 'b', 'c'], header, timed());
    const interval = { order: 'interval' };
    expect(await check(files(correct, interval), together)).toMatchObject({ verdict: 'conforms' });
    expect(await check(files(earlyCommit, interval), together)).toMatchObject(violates('CommitRule'));
    expect(await check(files(earlyCommit), { ...together, allow: ['skipped-lines'] })).toMatchObject({
      verdict: 'conforms',
      warnings: [expect.stringContaining('CommitRule')],
    });
    expect(await check(files(earlyCommit), together)).toMatchObject(inconclusive('timestamps'));
  });

  it('refuses "causal", unless another file of the run says "clock"', async () => {
    const file = (server: string, order: string) =>
      trace([], { ...three, order }) +
      ndjson([{ ...eventOf(['Enter', server, 1]), process: server, seq: 0, clock: { [server]: 1 } }]);
    const files = (order: string) => ({ 'a.ndjson': file('a', 'causal'), 'b.ndjson': file('b', order) });
    const refused = inconclusive('cannot check "causal"');
    expect(await check({ 'a.ndjson': file('a', 'causal') })).toMatchObject(refused);
    expect(await check(files('causal'), together)).toMatchObject(refused);
    const mixed = await check(files('clock'), { ...together, allow: ['skipped-lines', 'nothing-to-check'] });
    expect(mixed).toMatchObject({ verdict: 'conforms', order: 'clock' });
    expect(mixed.warnings).toContainEqual(expect.stringContaining('counts as "clock"'));
  });

  it('follows vector clocks, and notices a truncated file by them', async () => {
    const clocks = [{ a: 1 }, { a: 1, b: 1 }, { c: 1 }, { a: 2, b: 1 }, { a: 3, b: 1 }, { a: 3, b: 2 }];
    const files = (lines: Line[], list: object[]) => {
      const numbered = timed();
      const fields: Fields = (line, index) => ({
        ...numbered(line, index),
        start: undefined,
        end: undefined,
        clock: list[index],
      });
      return split(lines, ['a', 'b', 'c'], { order: 'clock' }, fields);
    };
    expect(await check(files(earlyCommit, clocks), together)).toMatchObject(violates('CommitRule'));
    const causal = clocks.with(4, { a: 3, b: 2 }).with(5, { a: 2, b: 2 });
    expect(await check(files(earlyCommit, causal), together)).toMatchObject({ verdict: 'conforms' });
    expect(await check(files(earlyCommit.slice(0, -1), causal), together)).toMatchObject(
      inconclusive('last lines of b'),
    );
  });

  it('blames the line that the others wait for', async () => {
    const lines: Line[] = [
      ...correct.slice(0, 6),
      ['Truncate', 'b', 0],
      ['Vote', 'b', 'a', 2],
      ['Vote', 'a', 'a', 2],
      ['Lead', 'a', 2],
    ];
    const report = await check(split(lines, ['a', 'b', 'c']), together);
    expect(report).toMatchObject(violates('TruncatesOnlyConflicts'));
    expect(basename(report.divergence?.first.file ?? '')).toBe('b.ndjson');
  });
});

describe('missing lines are no violation', () => {
  it('a file is missing, unless it has only a header', async () => {
    const minority = earlyCommit.slice(0, -1).filter(([, server]) => server !== 'c');
    expect(await check(split(minority, ['a', 'b'], three), together)).toMatchObject(
      inconclusive('no lines of c'),
    );
    expect(await check(split(minority, ['a', 'b', 'c'], three), together)).toMatchObject(
      violates('CommitRule'),
    );
  });

  it.each([unlisted, three])("one server's file is validated alone: %j", async (header) => {
    expect(await check(split(correct, ['a'], header))).toMatchObject(inconclusive('--together'));
  });

  it('a crash comes between a write and its line', async () => {
    const run = (...lines: Line[]) => check({ 'run.ndjson': trace([...correct, ...lines], total) });
    expect(await run(['Restart', 'a', 3, 'a', 2])).toMatchObject({ verdict: 'conforms' });
    expect(await run(['Restart', 'b', 2, 'b', 2])).toMatchObject(inconclusive('log the recovered entries'));
    const recovered: Line = [
      'StoreBatch',
      'b',
      1,
      [
        [1, 'x'],
        [2, 'y'],
      ],
    ];
    expect(await run(recovered, ['Restart', 'b', 2, 'b', 2])).toMatchObject({ verdict: 'conforms' });
  });
});

it.each<[string, Line[], object]>([
  ['has no action Stor (did you mean Store?)', [['Stor', 'a', 1, 1, 'x']], {}],
  ['exactly the parameters server, term', [['Enter', 'a', 1, 2]], {}],
  ['term of Enter must be an integer', [['Enter', 'a', '1']], {}],
  ['server of Enter must be', [['Enter', 'None', 1]], {}],
  ['[term, command] pairs', [['StoreBatch', 'a', 1, ['x']]], {}],
  ['only Voters, FirstIndex', election, { constants: { Quorum: [] } }],
  ['non-empty array', election, { constants: { Voters: [] } }],
  ['hidden: not supported', election, { hidden: ['Vote'] }],
  ['the membership changes', [...election, ['Configure', 'a', 1, ['a'], []]], unlisted],
  [
    'different initial configurations',
    [
      ['Configure', 'a', 0, ['a'], []],
      ['Configure', 'b', 0, ['b'], []],
    ],
    unlisted,
  ],
  ['no events', [], {}],
])('refuses invalid input: %s', async (text, lines, header) => {
  expect(await check({ 'run.ndjson': trace(lines, header) })).toMatchObject(inconclusive(text));
});

it('refuses files that cannot be one run', async () => {
  const files = split(correct, ['a', 'b', 'c']);
  expect(await check({ ...files, 'again.ndjson': trace(election) }, together)).toMatchObject(
    inconclusive('also has lines'),
  );
  expect(await check({ ...files, 'd.ndjson': trace([], unlisted) }, together)).toMatchObject(
    inconclusive('must agree'),
  );
});

it.each<[string, (text: string) => Uint8Array]>([
  ['BOM and CRLF', (text) => Buffer.from(`\ufeff\r\n${text.replaceAll('\n', '\r\n\r\n')}`)],
  ['UTF-16', (text) => Buffer.from(`\ufeff${text}`, 'utf16le')],
  ['gzip', (text) => gzipSync(text)],
])('reads %s', async (_, encode) => {
  expect(await check({ 'run.ndjson': encode(trace(correct)) })).toMatchObject({ verdict: 'conforms' });
  expect(await check({ 'run.ndjson': encode(trace(earlyCommit, total)) })).toMatchObject(
    violates('CommitRule'),
  );
});

it('compares commands by value, and server numbers exactly', async () => {
  const [a, b] = ['18446744073709551615', '18446744073709551614'];
  const run = (command: object) =>
    trace([...election.slice(0, 2), ['Store', 'a', 1, 1, { k: 1, v: 2 }], ['Store', 'b', 1, 1, command]], {
      constants: { Voters: ['a', 'b'] },
    })
      .replaceAll('"a"', a)
      .replaceAll('"b"', b);
  expect(await check({ 'run.ndjson': run({ v: 2, k: 1 }) })).toMatchObject({
    verdict: 'conforms',
    against: expect.stringContaining(b),
  });
  expect(await check({ 'run.ndjson': run({ k: 1 }) })).toMatchObject(violates('LogMatching'));
});

it("reads the servers' own logs through a mapping", async () => {
  const int = (path: string) => ({ '#from': path, as: 'int' });
  const [map] = write({
    'map.json': JSON.stringify({
      map: 1,
      spec: 'ObservedRaft',
      format: 'logfmt',
      constants: { Voters: ['a', 'b'] },
      lines: [
        {
          when: { '$.msg': 'voted' },
          action: 'Vote',
          params: { server: '$.node', candidate: '$.for', term: int('$.term') },
        },
        { ignore: true },
      ],
    }),
  });
  const logs = (second: string) => ({
    'a.log': 'node=a msg=started\nnode=a msg=voted for=a term=1\n',
    'b.log': `node=b msg=voted for=a term=1\nnode=b msg=voted for=b term=${second}\n`,
  });
  expect(await check(logs('2'), { map, ...together })).toMatchObject({ verdict: 'conforms', events: 3 });
  expect(await check(logs('1'), { map, ...together })).toMatchObject(violates('OneVotePerTerm'));
  const malformed = (term: string) => logs(`${term}\nnode=b msg=voted for=b term=-1`);
  expect(await check(malformed('1'), { map, ...together })).toMatchObject(violates('OneVotePerTerm'));
  expect(await check(malformed('2'), { map, ...together })).toMatchObject(inconclusive('b.log:3'));
  const constant = ['Voters={a, b, c}'];
  expect(await check(logs('2'), { map, ...together, constant })).toMatchObject(inconclusive('no lines of c'));
});

it('follows a growing trace until a line violates a rule', async () => {
  const [file] = write({ 'run.ndjson': trace(election, { ...total, ...three }) }) as [string];
  const onProgress = (status: string) => {
    if (status.endsWith('3 events matched')) appendFileSync(file, ndjson([eventOf(['Enter', 'c', 0])]));
  };
  const { executions } = await validateTraces([file], { follow: true, onProgress });
  expect(executions).toMatchObject([violates('TermNeverDecreases')]);
  expect(await check({ 'run.ndjson': trace(election) }, { follow: true })).toMatchObject(
    inconclusive('Voters'),
  );
});

describe('ObservedLog without a common order', () => {
  const log = { spec: 'ObservedLog', ...three };
  const run = (...lines: Line[]) => check(split(lines, ['a', 'b', 'c'], log), together);
  const decided: Line[] = [
    ['Write', 'a', 1, 'x'],
    ['Write', 'b', 1, 'x'],
    ['Decide', 'b', 1, 'x'],
  ];

  it('accepts a value that is overwritten before it is decided', async () => {
    const lines: Line[] = [
      ['Write', 'a', 1, 'x'],
      ['Write', 'a', 2, 'z'],
      ['Write', 'a', 1, 'y'],
      ...decided,
    ];
    expect(await run(...lines)).toMatchObject({ verdict: 'conforms' });
  });

  it('rejects a decided value that stays lost', async () => {
    expect(await run(...decided, ['Truncate', 'b', 0])).toMatchObject(violates('DecidedEntrySurvives'));
  });

  it('does not pass one that is lost for a while', async () => {
    expect(await run(...decided, ['Truncate', 'b', 0], ['Write', 'b', 1, 'x'])).toMatchObject(
      inconclusive('DecidedEntrySurvives'),
    );
  });
});

/** Reads lines such as `Vote a a 1; Configure a 2 ["a"] []`. */
const parse = (text: string) =>
  text
    .split('; ')
    .map(
      (line) =>
        line
          .split(' ')
          .map((word): unknown => (/^[a-z]/i.test(word) ? word : JSON.parse(word))) as unknown as Line,
    );
const abc = ['a', 'b', 'c'];
const elected = 'Vote a a 1; Vote b a 1; Store a 1 1 x; Store b 1 1 x';

describe('no pass for what was not checked', () => {
  it('a later leader is elected without an entry, before it is committed', async () => {
    const lines = parse(`${elected}; Configure c 1 ["c"] []; Vote c c 2; Commit a 1`);
    expect(await check({ 'run.ndjson': trace(lines, { ...total, ...three }) })).toMatchObject(
      violates('LeaderCompleteness'),
    );
    expect(await check(split(lines, abc, three), together)).toMatchObject(violates('LeaderCompleteness'));
  });

  it('the log starts at index 0', async () => {
    const run = (term: number, constants = {}) =>
      check({
        'run.ndjson': trace(parse(`Vote a a 1; Vote b a 1; Store a 0 ${term} x; Store b 0 ${term} y`), {
          constants: { ...three.constants, ...constants },
        }),
      });
    expect(await run(1)).toMatchObject(inconclusive('"FirstIndex": 0'));
    expect(await run(1, { FirstIndex: 0 })).toMatchObject(violates('LogMatching'));
    expect(await run(0)).toMatchObject({ verdict: 'conforms' });
  });

  it('an empty file hides a voter', async () => {
    expect(
      await check(split(parse(`${elected}; Commit a 1`), [...abc, 'd', 'e'], unlisted), together),
    ).toMatchObject(inconclusive('List the initial voters'));
  });

  it("a voter's file is missing", async () => {
    const run = (servers: string[]) => check(split(parse(elected), servers, three), together);
    expect(await run(['a', 'b'])).toMatchObject(inconclusive('no lines of c'));
    expect(await run(abc)).toMatchObject({ verdict: 'conforms' });
  });
});

it('does not take a placeholder for a vote', async () => {
  const lines = parse('Vote a a 1; Vote b 0 1; Vote b a 1');
  expect(await check({ 'run.ndjson': trace(lines, total) })).toMatchObject(inconclusive('log "None"'));
});

it.each([
  [
    'ObservedRaft',
    'CommitRule',
    'Vote b b 1; Vote a b 1; Store a 1 1 y; Store b 1 1 y',
    'Store a 2 1 x',
    'Configure b 2 ["b","c"] []',
    'Store b 2 1 x; Commit a 2',
  ],
  [
    'ObservedRaft',
    'ConfigurationsOverlap',
    'Vote c c 1',
    'Configure c 1 ["c"] []',
    'Vote a c 1',
    'Enter b 1',
  ],
  [
    'ObservedLog',
    'DecidedOnMajority',
    'Write a 1 x; Write b 1 x',
    'Decide c 1 x; Write c 1 x',
    'Truncate a 0',
    'Decide b 1 x',
  ],
])(
  '%s asks for timestamps if the order decides %s, and then uses them',
  async (spec, rule, start, first, second, end) => {
    const run = (parts: string[], header = {}, fields?: Fields) =>
      check(split(parse(parts.join('; ')), abc, { spec, ...three, ...header }, fields), together);
    const withTimes = (...parts: string[]) => run(parts, { order: 'interval' }, timed());
    expect(await withTimes(start, first, second, end)).toMatchObject({ verdict: 'conforms' });
    expect(await withTimes(start, second, first, end)).toMatchObject(violates(rule));
    const { verdict, reason } = await run([start, first, second, end]);
    expect(reason ?? verdict).toMatch(/^conforms$|Add timestamps/);
  },
);

it('rejects a commit by the old voters that no order allows', async () => {
  const lines = parse(
    `${elected}; Configure a 1 ["a","c"] []; Store c 1 1 x; Store a 2 1 y; Commit b 1; Store b 2 1 y; Store a 3 1 z; Commit a 3`,
  );
  expect(await check(split(lines, abc, three), together)).toMatchObject(violates('CommitRule'));
});

describe('an empty file in the directory of a run without Voters', () => {
  it.each([
    ['stderr.log', ['s1', 's2', 's3'], inconclusive('"Voters": ["s1","s2","s3"]')],
    ['s4.log', ['s1', 's2', 's3'], inconclusive('s4.log: the file has no events')],
    ['d.log', ['a', 'b', 'c'], inconclusive('d.log: the file has no events')],
  ])('may be a silent server only if it is named like one: %s beside %s', async (empty, servers, outcome) => {
    const logs = servers.map((server) => [
      `${server}.log`,
      trace([['Vote', server, servers[0], 1]], unlisted),
    ]);
    const [file = ''] = write({ ...Object.fromEntries(logs), [empty]: '' });
    const { executions } = await validateTraces([dirname(file)], together);
    expect(executions).toMatchObject([outcome]);
  });
});

describe.each([
  ['ObservedRaft', `${elected}; Commit a 1`],
  ['ObservedLog', 'Write a 1 x; Write b 1 x; Decide a 1 x'],
])('two servers of %s whose header lacks the voters', (spec, script) => {
  const header = { spec, ...unlisted };
  const stored = { 'run.ndjson': trace(parse(script), { ...header, ...total }) };
  const conforms = { verdict: 'conforms' };

  it('do not pass as a cluster of two', async () => {
    const advice = inconclusive(`--constant 'Voters=["a","b"]'`);
    expect(await check(stored)).toMatchObject(advice);
    expect(await check(split(parse(script), ['a', 'b'], header), together)).toMatchObject(advice);
  });

  it.each(['Voters=["a","b","c"]', 'Voters={a, b, c}', 'Voters = {"a", "b", "c"}'])(
    'pass with %s',
    async (voters) => {
      const constant = [voters];
      expect(await check(stored, { constant })).toMatchObject(conforms);
      expect(await check(split(parse(script), abc, header), { ...together, constant })).toMatchObject(
        conforms,
      );
    },
  );

  it('are a minority of five', async () => {
    expect(await check(stored, { constant: ['Voters={a, b, c, d, e}'] })).toMatchObject({
      verdict: 'diverges',
    });
  });
});

describe('the option constant', () => {
  const run = (...constant: string[]) =>
    check({ 'run.ndjson': trace(parse(`${elected}; Commit a 1`), total) }, { constant });

  it('sets any constant of the header', async () => {
    expect(await run('Quorums=[{"voters":3,"election":2,"commit":3}]')).toMatchObject(violates('CommitRule'));
    expect(await run('FirstIndex=TRUE')).toMatchObject(inconclusive('expected an integer'));
    expect(await run('Voter={a}')).toMatchObject(inconclusive('constants.Voter:'));
  });

  it('lists a value that it overrides', async () => {
    const { unchecked } = await run('Voters={a, b}', 'FirstIndex=1');
    expect(unchecked?.filter(({ kind }) => kind === 'cfg')).toMatchObject([
      { name: 'the original value of Voters' },
    ]);
  });

  it.each([[['Voters']], [['Voters={a']], [['=1']], [['FirstIndex=1', 'FirstIndex=2']]])(
    'refuses %j',
    async (constant) => {
      await expect(run(...constant)).rejects.toMatchObject({ code: 'options' });
    },
  );
});

describe.each([
  ['bad parameters', '{"action":"Snapshot","params":["b","x"]}'],
  ['a null', '{"action":"Snapshot","params":["b",4,null]}'],
  ['an unknown action', '{"action":"Sleep","params":["b"]}'],
  ['invalid JSON', '{"action" "Enter"}'],
  ['a bad seq', '{"action":"Truncate","params":["b",9],"process":"b","seq":7}'],
])('a line with %s', (_, bad) => {
  const log = { spec: 'ObservedLog' };
  const oneFile = (script: string, header: object = total) =>
    check({ 'b.ndjson': `${trace(parse(script), header)}${bad}\n` });
  const perServer = (script: string, header = {}) => {
    const files = split(parse(script), abc, header);
    return check({ ...files, 'b.ndjson': `${files['b.ndjson']}${bad}\n` }, together);
  };
  const badLine = expect.stringMatching(/^\S*b\.ndjson:\d+: (?!\w+Rule|[A-Z])/);
  const found = (rule: string) => ({ ...violates(rule), warnings: expect.arrayContaining([badLine]) });
  const undecided = { verdict: 'could not tell', reason: badLine };

  it.each([
    ['OneVotePerTerm', 'Vote b a 1; Vote b c 1', {}],
    ['OneVotePerTerm', 'Vote b a 1; Vote b c 1', unlisted],
    ['LogMatching', `${elected}; Store c 1 1 y`, {}],
    ['Agreement', 'Write a 1 x; Write b 1 x; Decide a 1 x; Decide b 1 y', log],
  ])('does not hide %s', async (rule, script, header) => {
    expect(await oneFile(script, { ...header, ...total })).toMatchObject(found(rule));
    expect(await oneFile(script, header)).toMatchObject(found(rule));
    expect(await perServer(script, header)).toMatchObject(found(rule));
  });

  it.each([
    ['CommitRule', 'Vote a a 1; Vote b a 1; Store a 1 1 x; Commit a 1', {}],
    ['DecidedOnMajority', 'Write b 2 y; Write a 1 x; Decide a 1 x', log],
  ])('leaves %s open if the unread lines could satisfy it', async (rule, script, header) => {
    const report = await oneFile(script, { ...header, ...total });
    expect(report).toMatchObject(found(rule));
    expect(report.divergence?.rule?.safety?.reason).toContain('could not be read to its end');
    expect(await oneFile(script, header)).toMatchObject(undecided);
    expect(await perServer(script, header)).toMatchObject(undecided);
    expect(await oneFile(script, { ...header, ...total, ...unlisted })).toMatchObject(undecided);
  });

  it('never passes', async () => {
    expect(await oneFile(elected)).toMatchObject(undecided);
    expect(await perServer(elected)).toMatchObject(undecided);
  });

  it.each([
    ['some', 'Vote b a 1; Store b 1 1 x'],
    ['no', undefined],
  ])('may hide what the next file of a server continues, after %s valid lines', async (_, script) => {
    const at = (start: number, lines: Line[]) =>
      trace([]) + ndjson(lines.map((line, index) => ({ ...eventOf(line), start: start + index })));
    const files = {
      'a.ndjson': at(0, parse('Vote a a 1; Store a 1 1 x; Store a 2 1 y; Store a 3 1 z')),
      'c.ndjson': at(1, parse('Vote c a 1')),
      'b.ndjson': `${at(10, script === undefined ? [] : parse(script))}${bad}\n`,
      'b2.ndjson': at(20, parse('Store b 3 1 z')),
    };
    expect(await check(files, together)).toMatchObject(undecided);
  });
});

it('does not take the lines after a gap in seq for a violation', async () => {
  const lines = parse(`${elected}; Store a 2 1 y; Store b 2 1 y`);
  const numbered = (numbers: number[], order: number[]) =>
    ndjson(order.map((at, index) => ({ ...eventOf(lines[at] as Line), process: 'b', seq: numbers[index] })));
  const run = (text: string) => check({ ...split(lines, abc), 'b.ndjson': trace([]) + text }, together);
  expect(await run(numbered([0, 2], [1, 5]))).toMatchObject(inconclusive('jumps from 0'));
  expect(await run(numbered([0, 2, 1], [1, 5, 3]))).toMatchObject(inconclusive('Sort the lines'));
});
