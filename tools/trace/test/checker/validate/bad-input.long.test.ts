import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { beforeAll, describe, expect, it } from 'vitest';
import { type Run, root } from '../../synod.js';
import { createFixture, recorded, slow } from './fixtures.js';

const { write, validate } = createFixture();

const total = '{"trace":1,"spec":"Paxos","model":"MCPaxosTiny"}';
const clocks = '{"trace":1,"spec":"Paxos","model":"MCPaxosTiny","order":"clock"}';
const intervals = '{"trace":1,"spec":"Paxos","model":"MCPaxosTiny","order":"interval"}';
const header = (extraFields: string): string =>
  `{"trace":1,"spec":"Paxos","model":"MCPaxosTiny",${extraFields}}`;
const recordedPath = (name: string): string => join(root, recorded(name));
const step = '{"action":"Phase1a","params":{"b":0}}';
const eventWith = (fields: string): string => `${fields.slice(0, -1)},"action":"Phase1a"}`;

/** Each case has a title, the trace's content, and the expected message without the file name. */
const traces: readonly [string, readonly string[] | string | Uint8Array, string][] = [
  [
    'a malformed JSON line',
    [total, step, '{"action":"Phase1b","params":{"a":"a1"}', step],
    ':3: this line is not JSON: an object is not closed; add the missing "}", unless the line was truncated.',
  ],
  [
    'an unknown action',
    [total, step, '{"action":"Phase1B"}'],
    ':3: action: MCPaxosTiny has no action Phase1B (did you mean Phase1b?); its actions are Phase1a, Phase2a, Phase1b, Phase2b.',
  ],
  [
    'an unknown hidden action',
    [header('"hidden":["Phase1a","Timeout"]'), step],
    ':1: hidden[1]: MCPaxosTiny has no action Timeout; its actions are Phase1a, Phase2a, Phase1b, Phase2b.',
  ],
  [
    'a variable that the specification does not have',
    [total, '{"action":"Phase1a","state":{"maxBall":{"a1":0}}}'],
    ':2: state.maxBall: MCPaxosTiny has no variable maxBall (did you mean maxBal?); its variables are maxBal, maxVBal, maxVal, msgs.',
  ],
  [
    'an unknown variable in init',
    [header('"init":{"msg":{"#set":[]}}'), step],
    ':1: init.msg: MCPaxosTiny has no variable msg (did you mean msgs?); its variables are maxBal, maxVBal, maxVal, msgs.',
  ],
  [
    'an unknown parameter',
    [total, '{"action":"Phase1b","params":{"acc":"a1"}}'],
    ':2: params.acc: Phase1b has no parameter acc (did you mean a?); its only parameter is a.',
  ],
  [
    'too many parameters',
    [total, '{"action":"Phase1b","params":["a1",0]}'],
    ':2: params: Phase1b takes 1 parameter, got 2. List all of them (a), or pass some by name.',
  ],
  [
    'an unknown operator',
    [total, '{"state":{"maxBal":{}},"derived":{"choosen":{"#set":[]}}}'],
    ':2: derived.choosen: MCPaxosTiny has no parameterless operator choosen (did you mean chosen?).',
  ],
  [
    'an unknown constant',
    [header('"constants":{"Acceptors":["a1"]}'), step],
    ':1: constants.Acceptors: Paxos has no constant Acceptors (did you mean Acceptor?); its constants are Value, Acceptor, Quorum, Ballot, None.',
  ],
  [
    'constants of another model',
    [header('"constants":{"Value":["v1","v2","v3"]}'), step],
    ':1: constants.Value: the trace has {v1, v2, v3}, but MCPaxosTiny has {v1, v2}. Use the model that the trace was recorded for, or synod validate --engine model, which takes the constants from the trace.',
  ],
  [
    'a gap in seq',
    [total, eventWith('{"process":"p","seq":0}'), eventWith('{"process":"p","seq":2}')],
    ':3: seq: process p jumps from 0 (line 2) to 2; expected 1. Events are numbered from 0, without gaps or duplicates.',
  ],
  [
    'a duplicate seq',
    [
      clocks,
      eventWith('{"process":"p","seq":0,"clock":{"p":1}}'),
      eventWith('{"process":"p","seq":0,"clock":{"p":2}}'),
    ],
    ':3: seq: process p repeats 0; expected 1. Events are numbered from 0, without gaps or duplicates.',
  ],
  [
    'clocks that contradict each other',
    [
      clocks,
      eventWith('{"process":"p","seq":0,"clock":{"p":1,"q":1}}'),
      eventWith('{"process":"q","seq":0,"clock":{"p":1,"q":1}}'),
    ],
    ':2: this event and event 0 of q each precede the other according to clock and seq. Correct these fields.',
  ],
  [
    'a clock that does not increase',
    [
      clocks,
      eventWith('{"process":"p","seq":0,"clock":{"p":1}}'),
      eventWith('{"process":"p","seq":1,"clock":{"p":1}}'),
    ],
    ":3: clock: process p's own entry is 1 at seq 1, after 1 at seq 0 (line 2); it must increase with every event.",
  ],
  [
    'an event without a clock',
    [clocks, eventWith('{"process":"p","seq":0}')],
    ':2: clock: with "order": "clock", every event needs process, seq and clock.',
  ],
  [
    'an interval that ends before it starts',
    [intervals, eventWith('{"process":"p","seq":0,"start":5,"end":4}')],
    ':2: start: 5 is after "end", which is 4.',
  ],
  [
    'another format version',
    ['{"trace":2,"spec":"Paxos"}', step],
    ':1: trace: unsupported format version 2; expected 1.',
  ],
  [
    'a module that does not match the model',
    ['{"trace":1,"spec":"Voting","model":"MCPaxosTiny"}', step],
    ':1: spec: the trace is for Voting, but is being validated against Paxos. Pass a model or a graph of Voting.',
  ],
  [
    'an empty event',
    [total, step, '{"process":"p","meta":{"host":"h1"}}'],
    ':3: the event is empty: it needs a non-empty "action", "state" or "derived".',
  ],
  [
    'no events',
    [total],
    ': the trace has no events, so there is nothing to validate. Log each step, and flush the file before the program exits.',
  ],
  ['an empty file', '', ': The file is empty.'],
  [
    'a line of 100 MB',
    Buffer.concat([
      Buffer.from(`${total}\n{"action":"Phase1a","meta":"`),
      Buffer.alloc(100_000_000, 'x'),
      Buffer.from('"}\n'),
    ]),
    ':2: this line is longer than 16 MiB; expected one event per line.',
  ],
  [
    'invalid UTF-8',
    Buffer.concat([
      Buffer.from(`${total}\n${step}\n{"action":"`),
      Buffer.from([0xff, 0xfe]),
      Buffer.from('"}\n'),
    ]),
    ':3: this line is not valid UTF-8; expected uncompressed text with one JSON object per line.',
  ],
  [
    'a truncated gzip file',
    gzipSync(`${total}\n${`${step}\n`.repeat(1000)}`).subarray(0, 60),
    ': The gzip file is truncated. Copy or export it again.',
  ],
  [
    'a file that is not a trace',
    ['# A README'],
    ': unrecognized format; expected a trace that starts with {"trace": 1, …}, a trace in the Informal Trace Format, or an error trace written by TLC with -dumpTrace json. For a log in another format, pass --map.',
  ],
  [
    'no specification',
    ['{"trace":1,"spec":"Paxos"}', step],
    ': no specification given for this trace: use --spec FILE.tla for your own, --graph FILE for a TLC export, or --model NAME for a bundled model ("synod models" lists them). For the bundled specification without bounds, add "constants" to the header or mapping, or use --engine model. There is no Paxos.tla beside it, or in a --library',
  ],
  [
    'an unknown model',
    ['{"trace":1,"spec":"Paxos","model":"MCPaxosTony"}', step],
    ': unknown model MCPaxosTony; did you mean MCPaxosTiny?',
  ],
  [
    'an ITF state that lacks a variable',
    ['{"vars":["chosen","x"],"states":[{"chosen":{"#set":[]}}]}'],
    ':1: states[0] is missing x, which is listed in "vars".',
  ],
];

describe('a trace that cannot be read or compared', () => {
  let run: Run;
  let errors: readonly string[];
  beforeAll(async () => {
    const files = traces.map(([, content], index) => write(`${index}.log`, content));
    run = await validate(files);
    errors = run.stderr.trimEnd().split('\n');
  }, slow.timeout);

  it('exits with 2, and prints one line per trace on standard error and nothing on standard output', () => {
    expect(run.status).toBe(2);
    expect(run.stdout).toBe('');
    expect(errors).toHaveLength(traces.length);
  });

  it.each(traces.map(([title, , message], index) => [title, index, message] as const))(
    '%s',
    (_, index, message) => {
      expect(errors[index]).toBe(`synod: ${index}.log${message}`);
    },
  );

  it('gives the same error when validated alone', slow, async () => {
    expect(await validate(['1.log'])).toEqual({ status: 2, stdout: '', stderr: `${errors[1]}\n` });
  });
});

describe('input that cannot be validated at all', () => {
  const good = recordedPath('paxos.ndjson');
  const logs = join(root, 'examples/logs/ccf.ndjson');

  it.each<[string, () => readonly string[], string]>([
    ['a missing file', () => ['none/gone.ndjson'], 'none/gone.ndjson: No such file.'],
    [
      'a directory without traces',
      () => [join(root, 'packages/checker/spec/src')],
      `${join(root, 'packages/checker/spec/src')}: No traces found in this directory. Trace file names end in .ndjson, .jsonl, .json, .log or .txt, optionally followed by .gz.`,
    ],
    [
      'a graph of another specification',
      () => [good, '--graph', join(root, 'traces/tlc/MCVoting')],
      `${good}:1: spec: the trace is for Paxos, but is being validated against Voting. Pass a model or a graph of Paxos.`,
    ],
    [
      'a graph that does not match the module',
      () => [good, '--graph', join(root, 'traces/tlc/MCVoting'), '--spec', join(root, 'specs/Paxos.tla')],
      `${join(root, 'traces/tlc/MCVoting')}: this graph is for a different specification: it has the variables votes, maxBal, but Paxos declares maxBal, maxVBal, maxVal, msgs.`,
    ],
    [
      'a graph without transitions',
      () => [good, '--graph', join(root, 'traces/tlc/MCPaxosTiny/states.txt.gz')],
      `${join(root, 'traces/tlc/MCPaxosTiny/states.txt.gz')}: cannot validate traces against this file: it has states, but no transitions. Run TLC with -dump dot,actionlabels to get a state graph.`,
    ],
    [
      'a mapping that is not JSON',
      () => [logs, '--map', write('bad.map.json', '{"map":1,'), '--model', 'MCPaxosTiny'],
      'bad.map.json:1:10: Invalid or truncated JSON.',
    ],
  ])('%s', slow, async (_, args, message) => {
    expect(await validate(args())).toEqual({ status: 2, stdout: '', stderr: `synod: ${message}\n` });
  });

  it('a mapping that matches nothing', slow, async () => {
    const map = join(root, 'examples/logs/etcd.map.json');
    const { status, stdout, stderr } = await validate([logs, '--map', map, '--model', 'MCPaxosTiny']);
    expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
    expect(stderr).toBe(
      `synod: ${logs}: ${map}: the mapping produces no events from ${logs}: its first line has h_ts, thread_id, level, tag, file, msg; rule 1 (Stand) expects "BecomeCandidate" at $.event.name, but found nothing. Check the paths and values in "when".\n`,
    );
  });
});
